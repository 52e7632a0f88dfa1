name: release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

env:
  TAG: ${{ github.ref_name }}

jobs:
  check:
    uses: ./.github/workflows/check.yml

  long:
    uses: ./.github/workflows/long.yml

  build:
    # Has Buildah, dpkg, jq and Maven.
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
      # Fails unless the tag, the poms, the chart and the changelog have the same version.
      - run: ./quorate release --tag "$TAG"
      - run: dist/packaging/try-release target/release
      - name: Take the notes from the changelog
        run: awk '/^## / { releases++; next } releases == 1' CHANGELOG.md >target/notes.md
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: |
            target/release
            target/notes.md
          compression-level: 0
          if-no-files-found: error
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-release-${{ github.run_attempt }}
          path: target/release-logs

  # The only job that may write. It runs no code of the project.
  publish:
    needs: [check, long, build]
    # Has Docker, Helm and gh.
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - run: sha256sum --check SHA256SUMS
        working-directory: release
      - name: Push the image
        run: |
          version=${TAG#v}
          image=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/quorate:$version
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          docker load --input "release/quorate-$version-image-linux-x86_64.tar.gz"
          docker tag "quorate:$version" "$image"
          docker push "$image"
      - name: Push the chart
        run: |
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          helm push "release/quorate-${TAG#v}.tgz" "oci://ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/charts"
      - name: Publish the files
        run: gh release create "$TAG" release/* --repo "$GITHUB_REPOSITORY" --verify-tag --title "Quorate ${TAG#v}" --notes-file notes.md
