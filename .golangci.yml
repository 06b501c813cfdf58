# make lint. Each linter is here because it found a fault, or keeps a rule of CONTRIBUTING.md.
version: "2"
run:
  build-tags: [integration, slow, sentinel, extended, e2e, manual]
issues:
  max-issues-per-linter: 0
  max-same-issues: 0
linters:
  default: none
  enable:
    - bodyclose      # an HTTP answer that is not closed leaks a connection
    - copyloopvar
    - depguard       # the imports that docs/maintainers/architecture.md allows
    - errcheck
    - errorlint      # wrapped errors need errors.Is
    - forbidigo      # nothing panics at run time
    - funlen
    - govet
    - ineffassign
    - modernize      # only on new lines; see the first exclusion
    - nolintlint
    - staticcheck
    - testifylint
    - unconvert
    - unparam
    - unused
    - usestdlibvars
  settings:
    depguard:
      # Of this module, a folder imports only what its rule allows. Tests may also use the harness in test/.
      rules:
        api:
          files: ["${config-path}/api/**", "!$test"]
          list-mode: lax
          deny: &module [{pkg: github.com/datapower-operator/datapower-operator, desc: see docs/maintainers/architecture.md}]
          allow: [&api github.com/datapower-operator/datapower-operator/api]
        # The layers of internal/, from the bottom. The subjects of one layer do not import each other.
        internal-util:
          files: ["${config-path}/internal/util/**", "!$test"]
          list-mode: lax
          deny: *module
          allow: [*api, &util github.com/datapower-operator/datapower-operator/internal/util]
        internal-service:
          files: ["${config-path}/internal/service/**", "!$test"]
          list-mode: lax
          deny: *module
          allow: [*api, *util, &service github.com/datapower-operator/datapower-operator/internal/service]
        internal-config:
          files: ["${config-path}/internal/config/**", "!$test"]
          list-mode: lax
          deny: *module
          allow: [*api, *util, *service, &config github.com/datapower-operator/datapower-operator/internal/config]
        internal-gatewayconfig:
          files: ["${config-path}/internal/gatewayconfig/**", "!$test"]
          list-mode: lax
          deny: *module
          allow: [*api, *util, *service, &gatewayconfig github.com/datapower-operator/datapower-operator/internal/gatewayconfig]
        internal-rollout:
          files: ["${config-path}/internal/rollout/**", "!$test"]
          list-mode: lax
          deny: *module
          allow: [*api, *util, *service, *config, *gatewayconfig, github.com/datapower-operator/datapower-operator/internal/rollout]
        internal-program:
          files: ["${config-path}/internal/program/**", "!$test"]
          list-mode: lax
          deny: *module
          allow: [*api, *util, *service, *config, *gatewayconfig, github.com/datapower-operator/datapower-operator/internal/program]
        plugin-libraries:
          files: ["${config-path}/cmd/kubectl-datapower/internal/{cli,cluster,project}/**", "!$test"]
          deny:
            - pkg: github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands
              desc: a library of the plugin imports no command
        helm-operator:
          files: ["${config-path}/helm-operator/**", "!$test"]
          list-mode: lax
          deny: *module
          allow: [*api, &internal github.com/datapower-operator/datapower-operator/internal, github.com/datapower-operator/datapower-operator/helm-operator]
        sidecar:
          files: ["${config-path}/sidecar/**", "!$test"]
          list-mode: lax
          deny: *module
          allow: [*api, *internal, github.com/datapower-operator/datapower-operator/sidecar]
        webhooks:
          files: ["${config-path}/webhooks/**", "!$test"]
          list-mode: lax
          deny: *module
          allow:
            - *api
            - *internal
            - github.com/datapower-operator/datapower-operator/config/crd
            - github.com/datapower-operator/datapower-operator/webhooks
        cmd:
          files: ["${config-path}/cmd/**", "!$test"]
          deny:
            - {pkg: github.com/datapower-operator/datapower-operator/config, desc: see docs/maintainers/architecture.md}
            - {pkg: github.com/datapower-operator/datapower-operator/hack, desc: see docs/maintainers/architecture.md}
            - {pkg: github.com/datapower-operator/datapower-operator/test, desc: see docs/maintainers/architecture.md}
    errcheck:
      exclude-functions: [fmt.Fprint, fmt.Fprintf, fmt.Fprintln, (io.Closer).Close, (*os.File).Close, (net.Conn).Close]
    forbidigo:
      forbid:
        - {pattern: '^panic$', msg: return an error}
        - {pattern: '^fmt\.Print.*$', msg: write to the stream that the caller gives}
    funlen: {lines: 65, statements: -1, ignore-comments: true}
    staticcheck:
      checks: [all, -ST1000, -ST1001, -ST1003, -ST1016, -ST1020, -ST1021, -ST1022, -ST1023, -QF1001, -QF1002]
    testifylint:
      disable: [encoded-compare, float-compare, go-require, require-error, useless-assert]
  exclusions:
    generated: strict
    rules:
      # make lint runs again without this rule, on the lines that are newer than MODERNIZE_SINCE in hack/make/checks.mk.
      # To accept a finding of modernize, add a rule with its text. nolintlint would report a directive as unused.
      - {path: ., linters: [modernize]}
      - {path: '(_test\.go|^test/|^hack/|^tools/)', linters: [bodyclose, errorlint, forbidigo, funlen, unparam]}
      # Our own deprecated fields are still validated, and users are warned.
      - {text: 'SA1019: (.github.com/datapower-operator|\w+\.(PassphraseSecret|ODTracing|JaegerTracing|VolumeMode) )', linters: [staticcheck]}
      # Users' kustomizations still have these deprecated fields. Do not use a nolint directive for SA1019, because
      # golangci-lint's cache can lose the deprecation, and nolintlint then reports the directive as unused.
      - {text: 'SA1019: \w+\.(PatchesJson6902|PatchesStrategicMerge) ', linters: [staticcheck]}
formatters:
  enable: [gofmt, goimports]
  settings:
    goimports:
      local-prefixes: [github.com/datapower-operator/datapower-operator]
