# Tests main and then publishes it on GitHub Pages, with the lessons and runs in course/: see docs/hosting.md.
name: Publish the page

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

# A newer push waits, so that a deployment is never cancelled halfway.
concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  # The build validates the course, so the tests run only if another file has changed. The comparison is with the last
  # successful run, because a course upload must not publish earlier code that failed its tests.
  changes:
    runs-on: ubuntu-latest
    permissions:
      contents: read
      actions: read
    outputs:
      code: ${{ steps.compare.outputs.code }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - id: compare
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          # A new fork has no earlier run, and starts from the code that it copied.
          FORKED_AT: ${{ github.event.repository.fork && github.run_number == 1 && (github.event.before || github.sha) || '' }}
        run: |
          passed=$(gh run list --workflow pages.yml --status success --limit 1 --json headSha --jq '.[].headSha') || passed=
          if git diff --quiet "${passed:-$FORKED_AT}" HEAD -- . ':!course'; then code=same; else code=changed; fi
          echo "code=$code" >> "$GITHUB_OUTPUT"

  test:
    needs: changes
    if: needs.changes.outputs.code != 'same'
    uses: ./.github/workflows/test.yml

  publish:
    needs: [changes, test]
    # A push publishes nothing in a repository that has not enabled Pages.
    if: >-
      !cancelled() && (needs.test.result == 'success' || needs.changes.outputs.code == 'same') &&
      (github.event_name == 'workflow_dispatch' || github.event.repository.has_pages)
    runs-on: ubuntu-latest
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - id: pages
        uses: actions/configure-pages@v6
      - run: npm ci
      - run: npm run build -- --url "$PAGE_URL/"
        env:
          PAGE_URL: ${{ steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: deployment
        uses: actions/deploy-pages@v5
