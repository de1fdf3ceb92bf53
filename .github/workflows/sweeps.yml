# CI runs only a sample of each sweep. This runs them whole, and fuzzes with new seeds.
name: Sweeps

on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:

permissions:
  contents: read

concurrency: sweeps

jobs:
  sweeps:
    name: ${{ matrix.projects }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        include:
          - script: fuzz
            projects: fuzz
          - script: fuzz
            projects: sweeps
          - script: test:integration
            projects: ui ui-integration superseded
          - script: test:integration
            projects: browser webkit
    env:
      FULL_SWEEPS: 1
      # The size of a release's fuzz run.
      FUZZ_SEEDS: 600
      ROUNDS: 5
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci --no-audit --no-fund
      - name: Run the full sweeps
        env:
          SCRIPT: ${{ matrix.script }}
          PROJECTS: ${{ matrix.projects }}
        run: |
          export FIRST_SEED=$((GITHUB_RUN_NUMBER * FUZZ_SEEDS + 1))
          read -ra projects <<<"$PROJECTS"
          npm run "$SCRIPT" -- --install "${projects[@]/#/--project=}"
