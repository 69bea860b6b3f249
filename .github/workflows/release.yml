# Builds what scientists download, for a new tag such as v1.2.3: archives and Python packages with Java inside, which need nothing else.
name: release
on:
  push:
    tags: ["v*"]
  workflow_dispatch: # builds and tries everything, and publishes nothing

permissions:
  contents: read

jobs:
  build:
    strategy:
      fail-fast: false
      matrix:
        include: # archive: as "uname -s" and "uname -m" say it, so that one command fits Linux and macOS
          - {runner: ubuntu-latest, archive: entrain-Linux-x86_64.tar.gz, wheel: manylinux_2_17_x86_64}
          - {runner: ubuntu-24.04-arm, archive: entrain-Linux-aarch64.tar.gz, wheel: manylinux_2_17_aarch64}
          - {runner: macos-latest, archive: entrain-Darwin-arm64.tar.gz, wheel: macosx_11_0_arm64}
          - {runner: macos-15-intel, archive: entrain-Darwin-x86_64.tar.gz, wheel: macosx_11_0_x86_64}
          - {runner: windows-latest, archive: entrain-Windows.zip, wheel: win_amd64}
    runs-on: ${{ matrix.runner }}
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: actions/setup-python@v6
        with:
          python-version: "3.12"
      - name: Build the archives
        run: |
          ./mvnw -B -ntp package -DskipTests -pl deploy -am
          mkdir release unpacked
          cp deploy/target/with-java/entrain.* "release/${{ matrix.archive }}"
          if [ "$RUNNER_OS-$RUNNER_ARCH" = Linux-X64 ]; then cp deploy/target/entrain-*.tar.gz release; fi
      - name: Unpack, and draw a figure without any other Java
        run: |
          case ${{ matrix.archive }} in
            *.zip) unzip -q "release/${{ matrix.archive }}" -d unpacked ;;
            *) tar -xzf "release/${{ matrix.archive }}" -C unpacked ;;
          esac
          cd unpacked/entrain-*
          unset JAVA_HOME
          if [ "$RUNNER_OS" = Windows ]; then command=bin/entrain.cmd; else command=bin/entrain; fi
          "$command" quickstart --recording "$RUNNER_TEMP/quickstart"
          ls "$RUNNER_TEMP"/quickstart/network/*.pdf
      - name: Build and install the Python package
        run: |
          pip install wheel
          pip wheel --no-deps --wheel-dir wheels unpacked/entrain-*/python
          python -m wheel tags --remove --platform-tag ${{ matrix.wheel }} wheels/*.whl
          cp wheels/*.whl release
          pip install release/*.whl
          entrain --version
      - uses: actions/upload-artifact@v6
        with:
          name: ${{ matrix.archive }}
          path: release/*

  publish:
    if: github.event_name == 'push'
    needs: build
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          path: release
          merge-multiple: true
      - name: Publish with checksums
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          cd release
          sha256sum -- * > SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --title "Entrain ${GITHUB_REF_NAME#v}" \
            --notes "Changes: see CHANGELOG.md" ./*
