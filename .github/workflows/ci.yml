# Checks each change on Linux, runs the unit tests on other systems, and runs the slow tests at night.
name: ci
on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "23 2 * * *"
  workflow_dispatch: # runs the slow tests, too

permissions:
  contents: read

concurrency:
  group: ci-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: ${{ (github.event_name == 'push' || github.event_name == 'pull_request') && 60 || 240 }}
    container:
      image: debian:12 # has the versions of the tools that .ci/install names
      options: --init # collects the processes of nodes that have ended
    env:
      LANG: C.UTF-8
      MAVEN_OPTS: -Dmaven.repo.local=/github/home/.m2/repository # which setup-java caches; Maven would take /root/.m2
    steps:
      - name: Install Git and curl
        run: |
          apt-get -q update
          apt-get -q -y install --no-install-recommends ca-certificates curl git
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Check the change
        if: github.event_name == 'push' || github.event_name == 'pull_request'
        run: .ci/run
      - uses: mamba-org/setup-micromamba@v3
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
      - name: Run all tests
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: .ci/run --all
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: test-reports
          path: |
            **/target/*-reports
            target/check
            tests/failure/target/nodes/**/*.log

  unit-tests:
    if: github.event_name != 'schedule'
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04-arm, macos-latest, windows-latest]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: ./mvnw test -B -ntp
        shell: bash

  newest-jdk: # the launcher accepts any JDK from 25 on
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ">=26"
          check-latest: true
          cache: maven
      - run: ./mvnw test -B -ntp
      - run: ENTRAIN_CACHE=now ./entrain quickstart --recording
