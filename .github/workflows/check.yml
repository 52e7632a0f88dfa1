name: check

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  linux:
    uses: ./.github/workflows/debian.yml

  # The whole check needs Debian's packages and Linux namespaces.
  macos:
    runs-on: macos-15
    timeout-minutes: 50
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      # Java waits for DNS if the machine's own name does not resolve.
      - run: echo "127.0.0.1 $(hostname)" | sudo tee -a /etc/hosts
      # With the system's bash 3.2 and only 127.0.0.1, as on a user's machine.
      - name: Run the README's first command
        timeout-minutes: 15
        run: |
          ./quorate build
          ./quorate up &
          up=$!
          until ./quorate status --all --server 127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183; do
            kill -0 "$up"
            sleep 2
          done
          ./quorate shell --server 127.0.0.1:2181 create /greeting hello
          test "$(./quorate shell --server 127.0.0.1:2181 get /greeting)" = hello
          curl -fsS -o /dev/null http://127.0.0.1:8081/console/
          kill "$up"
          wait "$up" || test $? = 143
      # The house rules parse all scripts, also those for Linux. Two tests of `server` listen on a second address.
      - name: Prepare the tests
        run: |
          brew install bash
          sudo ifconfig lo0 alias 127.0.0.2 up
      - run: .ci/run quick
        timeout-minutes: 25
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-macos-${{ github.run_attempt }}
          path: |
            target/check
            target/launch/build.log
            data/**/*.log
            **/target/surefire-reports

  windows-zip:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
      - run: ./quorate dist
      - uses: actions/upload-artifact@v7
        with:
          name: windows-zip
          path: dist/target/*-windows.zip
          overwrite: true

  windows:
    needs: windows-zip
    runs-on: windows-2025
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '21'
      - uses: actions/download-artifact@v8
        with:
          name: windows-zip
      - run: java tests/acceptance/src/test/resources/WindowsTour.java quorate-*-windows.zip tour 2181
        shell: bash
