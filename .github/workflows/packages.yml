# Builds the npm package and the Windows ZIP, and tries them on Windows and macOS.
name: Packages

on:
  workflow_call:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Download Node.js for Windows
        working-directory: ${{ runner.temp }}
        run: |
          version=$(node --version)
          name="node-$version-win-x64"
          curl --fail --silent --show-error --remote-name-all \
            "https://nodejs.org/dist/$version/$name.zip" "https://nodejs.org/dist/$version/SHASUMS256.txt"
          sha256sum --check --ignore-missing SHASUMS256.txt
          unzip -j "$name.zip" "$name/node.exe" "$name/LICENSE" -d windows-node
      - name: Pack
        run: |
          npm ci --no-audit --no-fund
          mkdir packages
          npm pack --pack-destination packages
          version=$(jq -r .version package.json)
          node scripts/windows-zip.mjs "$RUNNER_TEMP/windows-node" "packages/quorum-call-$version-windows-x64.zip"
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: packages
          if-no-files-found: error
          retention-days: 7

  smoke-package:
    needs: build
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/download-artifact@v8
        with:
          name: packages
          path: packages
      - name: The installed package
        run: |
          npm install --global ./packages/*.tgz
          quorum-call --version
          node scripts/smoke.mjs "$(npm root --global)/quorum-call"
      - name: A checkout
        run: |
          npm run build
          node scripts/smoke.mjs .

  smoke-zip:
    needs: build
    runs-on: windows-latest
    timeout-minutes: 15
    defaults:
      run:
        shell: pwsh
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: packages
          path: packages
      - run: Expand-Archive (Get-Item packages/*.zip).FullName 'Quorum Call (1)'
      - run: "& './Quorum Call (1)/quorum-call.cmd' --version"
      - run: "& './Quorum Call (1)/node/node.exe' scripts/smoke.mjs 'Quorum Call (1)/app'"
