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
          # Not the one that the runner happens to have: both CPUs need the same release.
          check-latest: true
      # Fails unless the tag, the poms, the chart and the changelog have the same version.
      - run: ./quorate release --tag "$TAG"
        env:
          QUORATE_MAINTAINER: ${{ vars.QUORATE_MAINTAINER }}
      - run: dist/packaging/try-release target/release
      - name: Take the notes from the changelog
        run: awk '/^## / { releases++; next } releases == 1' CHANGELOG.md >target/notes.md
      - uses: actions/upload-artifact@v7
        with:
          name: release-x86_64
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

  # Adds the files that have Java. Everything else is built once.
  arm:
    needs: build
    runs-on: ubuntu-24.04-arm
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
          check-latest: true
      - uses: actions/download-artifact@v8
        with:
          name: release-x86_64
          path: target
      - run: ./quorate release --tag "$TAG" --add
      - run: dist/packaging/try-release target/release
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
          name: logs-release-arm-${{ github.run_attempt }}
          path: target/release-logs

  # The only job that may write. It runs no code of the project.
  publish:
    needs: [check, long, arm]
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
      # Under the name that the chart and the manifests have, with one tag for both CPUs.
      - name: Push the image
        run: |
          version=${TAG#v}
          image=$(sed -n 's/^image: //p' release/BUILDINFO)
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          for cpu in x86_64 aarch64; do
            docker load --input "release/quorate-$version-image-linux-$cpu.tar.gz"
            docker tag "quorate:$version" "${image:?}:$version-$cpu"
            docker push "$image:$version-$cpu"
          done
          docker manifest create "$image:$version" "$image:$version"-{x86_64,aarch64}
          docker manifest push "$image:$version"
      - name: Push the chart
        run: |
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          helm push "release/quorate-${TAG#v}.tgz" "oci://ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/charts"
      - name: Publish the files
        run: gh release create "$TAG" release/* --repo "$GITHUB_REPOSITORY" --verify-tag --title "Quorate ${TAG#v}" --notes-file notes.md
