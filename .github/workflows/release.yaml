# Publishes the tag release-VERSION under the repository that this runs in. The tag that users name, vVERSION, is made here: it
# needs one more commit, with the built program for the actions. So no tag ever moves.
name: Release
on:
  push:
    tags: ["release-*"]
permissions:
  contents: read
jobs:
  test:
    uses: ./.github/workflows/test.yaml
  long:
    uses: ./.github/workflows/on-debian.yaml
    with: { script: .ci/long }
  # The next two jobs may write, so they build nothing. They publish the files that were tested.
  registry:
    needs: [test, long]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: read
      packages: write
      id-token: write # Sigstore issues the signing certificate for this identity.
      attestations: write
    env:
      # Signing would put a private repository's name into a public log, and attesting there needs GitHub Enterprise Cloud.
      SIGN: ${{ !github.event.repository.private }}
    outputs:
      version: ${{ steps.version.outputs.version }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v7
        with:
          name: release
          path: release/
      # This action has no tag for its major version.
      - uses: sigstore/cosign-installer@v4.1.2
      - name: Compare the tag with package.json
        id: version
        run: |
          version=$(node --print 'require("./package.json").version')
          if [ "$GITHUB_REF_NAME" != "release-$version" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but package.json has $version. Make the tag with npm version."
            exit 1
          fi
          echo "version=$version" >>"$GITHUB_OUTPUT"
      - name: Join the images of both processors
        run: |
          buildah manifest create signalman-release
          for file in release/signalman-image-*.tar; do
            buildah manifest add signalman-release "docker-archive:$file"
          done
      - name: Log in to the registry
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          buildah login --username "$GITHUB_ACTOR" --password-stdin ghcr.io <<<"$GH_TOKEN"
          helm registry login --username "$GITHUB_ACTOR" --password-stdin ghcr.io <<<"$GH_TOKEN"
          # This writes ~/.docker/config.json, the only file in which actions/attest looks for credentials.
          cosign login --username "$GITHUB_ACTOR" --password-stdin ghcr.io <<<"$GH_TOKEN"
      - name: Push the image and the chart
        id: push
        env:
          VERSION: ${{ steps.version.outputs.version }}
        run: |
          set -o pipefail
          # test.yaml builds the chart and the package with the same repository.
          image="ghcr.io/${GITHUB_REPOSITORY,,}"
          buildah manifest push --all --digestfile "$RUNNER_TEMP/image-digest" signalman-release "docker://$image:$VERSION"
          helm push "release/signalman-chart-$VERSION.tgz" "oci://$image/charts" 2>&1 | tee "$RUNNER_TEMP/helm-push"
          image_digest=$(cat "$RUNNER_TEMP/image-digest")
          chart_digest=$(grep -oP '^Digest: \Ksha256:[0-9a-f]{64}$' "$RUNNER_TEMP/helm-push")
          {
            echo "image=$image"
            echo "image-digest=$image_digest"
            echo "chart=$image/charts/signalman"
            echo "chart-digest=$chart_digest"
          } >>"$GITHUB_OUTPUT"
      # By digest, because a tag can be moved between the push and the signature.
      - name: Sign the image and the chart
        if: env.SIGN == 'true'
        env:
          IMAGE: ${{ steps.push.outputs.image }}@${{ steps.push.outputs.image-digest }}
          CHART: ${{ steps.push.outputs.chart }}@${{ steps.push.outputs.chart-digest }}
        run: cosign sign --yes "$IMAGE" "$CHART"
      - name: Attest the image's provenance
        if: env.SIGN == 'true'
        uses: actions/attest@v4
        with:
          subject-name: ${{ steps.push.outputs.image }}
          subject-digest: ${{ steps.push.outputs.image-digest }}
          push-to-registry: true
          create-storage-record: false # It would need the permission artifact-metadata.
      - name: Attest the chart's provenance
        if: env.SIGN == 'true'
        uses: actions/attest@v4
        with:
          subject-name: ${{ steps.push.outputs.chart }}
          subject-digest: ${{ steps.push.outputs.chart-digest }}
          push-to-registry: true
          create-storage-record: false
      - name: Attest the provenance of the release's files
        if: env.SIGN == 'true'
        uses: actions/attest@v4
        with:
          subject-path: release/*
  # A job of its own, so that no third party's action runs with the right to write to the repository.
  publish:
    needs: [test, long, registry]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      VERSION: ${{ needs.registry.outputs.version }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/download-artifact@v7
        with:
          name: release
          path: release/
      - name: Tag the built actions
        run: |
          tar -xzf "release/signalman-actions-$VERSION.tgz" dist
          git add --force dist
          # With the source's author and date, a second run makes the same commit, and its push succeeds.
          GIT_COMMITTER_DATE=$(git log -1 --format=%cI) git -c user.name="$(git log -1 --format=%an)" \
            -c user.email="$(git log -1 --format=%ae)" commit --quiet --reuse-message=HEAD
          git push origin "HEAD:refs/tags/v$VERSION"
      - name: Create the release on GitHub
        run: gh release create "v$VERSION" release/* --verify-tag --generate-notes
