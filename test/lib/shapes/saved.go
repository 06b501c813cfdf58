// SPDX-License-Identifier: Apache-2.0

package shapes

// BuiltInObjects has objects that current firmware saves in a domain although nobody has configured them. It has the
// form of a saved file, but only the settings that resemble a listener, an include or another object.
const BuiltInObjects = `
%if% available "gateway-peering"
gateway-peering "default-gateway-peering"
  admin-state disabled
  local-address 0.0.0.0
  local-port 16380
  no enable-peer-group
  local-directory local:///
exit
%endif%

%if% available "gateway-peering-manager"
gateway-peering-manager
  admin-state disabled
  apic-gw-service default-gateway-peering
  rate-limit default-gateway-peering
exit
%endif%

%if% available "apic-gw-service"
apic-gw-service
  admin-state disabled
  local-address 0.0.0.0
  local-port 3000
  api-gw-port 9443
  gateway-peering default-gateway-peering
  gateway-peering-manager default
exit
%endif%

%if% available "gitops"
gitops
  admin-state disabled
  mode read-write
exit
%endif%

%if% available "gitops-variables"
gitops-variables
  admin-state enabled
exit
%endif%

%if% available "rate-limit-config"
rate-limit-config
  admin-state enabled
  gateway-peering-manager default
exit
%endif%

slm-action "throttle"
  type reject
exit

%if% isfile temporary:///backtrace
save error-report
%endif%
`
