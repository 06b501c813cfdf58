# Makes the artefacts of a tag such as v0.1.0 and publishes them: images and chart in the registry, all of them as files
# of the release.
name: Release
on:
  push:
    tags: ["v[0-9]*"]
permissions:
  contents: read
jobs:
  # The CRDs and the charts inside the programs have the version of the sources, whatever the tag says.
  tag:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with: {persist-credentials: false}
      - shell: bash
        run: |
          . hack/lib.sh
          tag=v$(project_version)
          [[ $GITHUB_REF_NAME =~ ^"$tag"(-[0-9A-Za-z.-]+)?$ ]] ||
            fail "The tag $GITHUB_REF_NAME does not match VERSION in the Makefile. Push $tag, or a tag such as $tag-rc.1."
  # The CI gate, the rows of make test-release, and the installation from the files of make release.
  rows:
    uses: ./.github/workflows/rows.yaml
    with: {occasions: ci release publish}
  vulncheck:
    uses: ./.github/workflows/vulncheck.yaml
  release:
    needs: [tag, rows, vulncheck]
    permissions:
      contents: write
      packages: write
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    env:
      KREW_URL: https://github.com/${{ github.repository }}/releases/download/${{ github.ref_name }}
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with: {persist-credentials: false} # only the steps that publish get the token, not the build
      - uses: ./.github/actions/setup
      - run: | # names of images have no capital letters
          echo "VERSION=${GITHUB_REF_NAME#v}" >>"$GITHUB_ENV"
          echo "REGISTRY=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}" >>"$GITHUB_ENV"
      - run: make release
      - name: Push images and chart
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          skopeo login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          for image in datapower-operator datapower-operator-bundle datapower-operator-catalog; do
            skopeo copy --all --preserve-digests "oci-archive:dist/release/$image.tar" "docker://$REGISTRY/$image:$VERSION"
          done
          bin/helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          bin/helm push "dist/release/datapower-operator-$VERSION.tgz" "oci://$REGISTRY/charts"
      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
          PRERELEASE: ${{ contains(github.ref_name, '-') }}
        run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes --prerelease="$PRERELEASE" dist/release/*
