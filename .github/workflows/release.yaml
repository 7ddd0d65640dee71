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
  # This job may write, so it installs nothing. It publishes the files that were tested.
  publish:
    needs: [test, long]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/download-artifact@v7
        with:
          name: release
          path: release/
      - name: Compare the tag with package.json
        run: |
          version=$(node --print 'require("./package.json").version')
          if [ "$GITHUB_REF_NAME" != "release-$version" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but package.json has $version. Make the tag with npm version."
            exit 1
          fi
          echo "VERSION=$version" >>"$GITHUB_ENV"
      - name: Join the images of both processors
        run: |
          buildah manifest create signalman-release
          for file in release/signalman-image-*.tar; do
            buildah manifest add signalman-release "docker-archive:$file"
          done
      - name: Push the image and the chart
        run: |
          buildah login --username "$GITHUB_ACTOR" --password-stdin ghcr.io <<<"$GH_TOKEN"
          buildah manifest push --all signalman-release "docker://ghcr.io/${GITHUB_REPOSITORY,,}:$VERSION"
          helm registry login --username "$GITHUB_ACTOR" --password-stdin ghcr.io <<<"$GH_TOKEN"
          helm push "release/signalman-chart-$VERSION.tgz" "oci://ghcr.io/${GITHUB_REPOSITORY,,}/charts"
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
