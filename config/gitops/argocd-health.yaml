# Health checks for Argo CD. Add them to its settings:
#   kubectl -n argocd patch configmap argocd-cm --patch-file config/gitops/argocd-health.yaml
data:
  resource.customizations.health.datapower.ibm.com_DataPowerService: |
    -- Argo CD shows the first message until the health changes, so that message must be true for a whole rollout.
    local health = {status = "Progressing", message = "The change is in progress. For details, run: kubectl datapower status"
      .. " -n " .. (obj.metadata.namespace or "default") .. " " .. (obj.metadata.name or "")}
    if obj.status == nil or obj.status.conditions == nil then
      return health
    end
    local current = {} -- conditions that describe the present spec
    for _, condition in ipairs(obj.status.conditions) do
      if (condition.observedGeneration or 0) >= obj.metadata.generation then
        current[condition.type] = condition
      end
    end
    local failure = current.Stalled
    if failure and failure.status == "True" then
      return {status = "Degraded", message = failure.message}
    end
    local annotations = obj.metadata.annotations or {}
    local pause = annotations["datapower.ibm.com/pause"]
    local trueValues = {["true"] = true, True = true, TRUE = true, t = true, T = true, ["1"] = true}
    local hibernates = trueValues[annotations["datapower.ibm.com/hibernate"] or ""]
    local strategy = (obj.spec or {}).updateStrategy or {}
    local suspension = nil
    if (pause ~= nil and pause ~= "false") or annotations["datapower.ibm.com/stop"] == "true" or hibernates then
      suspension = "An annotation pauses, stops or hibernates the service"
    elseif annotations["datapower.ibm.com/pause-rollout"] == "true" and strategy.mode ~= "manual" then
      suspension = "The annotation datapower.ibm.com/pause-rollout pauses rollouts"
    end
    -- A sync waits for a Suspended resource. So a service in the requested state is Healthy, unless a change waits.
    if suspension ~= nil then
      local reached = current.Ready ~= nil and current.Ready.status == "True" and obj.status.phase == "Running"
      if hibernates then
        reached = current.Deployed ~= nil and current.Deployed.reason == "Hibernated"
      end
      return {status = (reached and current.Reconciling == nil) and "Healthy" or "Suspended", message = suspension}
    end
    -- The removal of an annotation does not raise the generation, so the status may still describe the stopped service.
    for _, warning in ipairs(obj.status.warnings or {}) do
      if warning.kind == "Stopped" then
        return health
      end
    end
    if current.Reconciling ~= nil then
      health.message = current.Reconciling.message
      if current.Reconciling.reason == "AwaitingPromotion" then
        health.status = "Suspended"
      end
    elseif current.Ready ~= nil then
      health.message = current.Ready.message
      if current.Ready.status == "True" and obj.status.phase == "Running" then
        health.status = "Healthy"
      end
    end
    return health
  # A monitor may be in an earlier sync wave than its service. Such a monitor must not hold up the sync, because the sync
  # creates the service, and may repair the peering.
  resource.customizations.health.datapower.ibm.com_DataPowerMonitor: |
    local health = {status = "Healthy", message = ""}
    if obj.status == nil then
      return health
    end
    for _, condition in ipairs(obj.status.conditions or {}) do
      if condition.type == "PeeringHealthy" then
        health.message = condition.message
      end
    end
    local annotations = (obj.metadata or {}).annotations or {}
    if obj.status.phase == "Failed" and annotations["argocd.argoproj.io/sync-wave"] ~= nil then
      health.message = "The peering has failed, but that does not stop the sync: " .. (health.message or "")
    elseif obj.status.phase == "Failed" then
      health.status = "Degraded"
    end
    return health
  resource.customizations.health.datapower.ibm.com_DataPowerRollout: |
    local health = {status = "Progressing", message = ""}
    if obj.status == nil then
      return health
    end
    for _, condition in ipairs(obj.status.conditions or {}) do
      if condition.type == "Progressing" then
        health.message = condition.message
        if condition.reason == "Superseded" then -- history: a newer rollout has the service's health
          health.status = "Healthy"
        elseif condition.reason == "AwaitingPromotion" then
          health.status = "Suspended"
        elseif condition.status == "False" then
          health.status = condition.reason == "Paused" and "Suspended" or "Degraded"
        end
      end
    end
    if obj.status.workComplete then
      health.status = "Healthy"
    end
    return health
  # An API that waits for an address or a ready endpoint is Progressing. Without its Service, it is Degraded after 90 s.
  resource.customizations.health.oda.tmforum.org_ExposedAPI: |
    local metadata = obj.metadata or {}
    local health = {status = "Progressing", message = "The API is not ready yet. For details, run: kubectl describe"
      .. " -n " .. (metadata.namespace or "default") .. " exposedapi " .. (metadata.name or "")}
    if obj.status == nil or obj.status.conditions == nil then
      return health
    end
    local found = {}
    for _, condition in ipairs(obj.status.conditions) do
      if condition.observedGeneration == nil or condition.observedGeneration >= obj.metadata.generation then
        found[condition.type] = condition
      end
    end
    for _, failure in ipairs({"Irreconcilable", "ReleaseFailed", "Stalled"}) do
      if found[failure] ~= nil and found[failure].status == "True" then
        return {status = "Degraded", message = found[failure].message}
      end
    end
    local routed, ready = found.Routed, found.Ready
    if routed == nil or ready == nil then
      return health
    end
    local routes = routed.status == "True" or routed.reason == "External" or routed.reason == "Internal"
      or routed.reason == "RouteNotVerified"
    if not routes then
      health.message = routed.message
    elseif ready.status == "False" then
      health.message = ready.message
    else
      health = {status = "Healthy", message = routed.message}
    end
    return health
