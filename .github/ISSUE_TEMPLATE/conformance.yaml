name: Conformance report
description: Send the result of make conformance with IBM's image, whether it has passed or failed.
title: "Conformance report for VERSION"
body:
  - type: markdown
    attributes:
      value: |
        The project's own tests have only a simulator, so each report from a real gateway helps.
        `docs/conformance.md` explains the run.
  - type: textarea
    id: archive
    attributes:
      label: The archive
      description: >-
        Drag the file dist/conformance/TIME.tar.gz into this field. The run has removed secret values from it.
        Addresses, the names of nodes and the values of GATEWAY_SPEC remain.
    validations:
      required: true
  - type: textarea
    id: circumstances
    attributes:
      label: The command and the cluster
      description: Paste your command. If you used your own cluster, name its distribution and its policies.
