name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  version:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v7
      - name: Check that the tag names a released version
        run: |
          version=$(jq -r .version package.json)
          if [[ "$GITHUB_REF_NAME" != "v$version" || "$version" == *-* ]]; then
            echo "::error::Tag $GITHUB_REF_NAME is on version $version. Run npm run release, and tag its commit."
            exit 1
          fi

  packages:
    needs: version
    uses: ./.github/workflows/packages.yml

  draft:
    needs: packages
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: packages
      - name: Draft a release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          sha256sum quorum-call-* > SHA256SUMS
          gh release create "$GITHUB_REF_NAME" quorum-call-* SHA256SUMS --draft --verify-tag \
            --title "Quorum Call ${GITHUB_REF_NAME#v}" \
            --notes "See the [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)."

  npm:
    if: vars.PUBLISH_TO_NPM == 'yes'
    needs: packages
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      # For npm's trusted publishing, which needs no stored token.
      id-token: write
    steps:
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/download-artifact@v8
        with:
          name: packages
      - run: npm publish ./quorum-call-*.tgz
