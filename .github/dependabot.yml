version: 2
updates:
  # These modules share their versions, so that Go compiles the shared packages once. One pull request updates them all.
  - package-ecosystem: gomod
    directories: [/, /tools, /tools/bench, /tools/kubernetes]
    schedule: {interval: weekly}
    allow:
      - dependency-type: all # Image scanners also report the indirect requirements.
    groups:
      modules: {patterns: ["*"]}
    ignore:
      # Version 0.32 has another module path than the one that Kubernetes imports.
      - dependency-name: github.com/google/cel-go
        versions: [">= 0.32.0"]
      # Version 0.21.3 needs the kube-openapi of Kubernetes 1.38.
      - dependency-name: sigs.k8s.io/kustomize/*
        versions: [">= 0.21.3"]
      # The test in tools/snmp needs the version of the exporter's image, which the chart's values.yaml pins.
      - dependency-name: github.com/prometheus/snmp_exporter
      # A new minor version of Kubernetes needs a matching version of controller-runtime. See tools/README.md.
      - dependency-name: k8s.io/*
        update-types: ["version-update:semver-minor"]
      - dependency-name: sigs.k8s.io/controller-runtime
        update-types: ["version-update:semver-minor"]

  # These modules pin the programs and CRDs of other projects, whose authors choose the remaining versions.
  - package-ecosystem: gomod
    directories: [/tools/crds, /tools/helm, /tools/istio, /tools/kubescore, /tools/lint, /tools/s3]
    schedule: {interval: monthly}
    allow:
      - dependency-type: direct
      # Go marks the module of a tool line as indirect.
      - {dependency-name: github.com/golangci/golangci-lint/v2, dependency-type: all}
      - {dependency-name: github.com/versity/versitygw, dependency-type: all}
      - {dependency-name: helm.sh/helm/v3, dependency-type: all}
      - {dependency-name: istio.io/istio, dependency-type: all}
    groups:
      pinned: {patterns: ["*"]}

  - package-ecosystem: docker
    directory: /.github/base-image
    schedule: {interval: weekly}

  - package-ecosystem: github-actions
    directories: [/, /.github/actions/setup]
    schedule: {interval: weekly}
    groups:
      actions: {patterns: ["*"]}
