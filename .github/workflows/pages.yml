# Publishes the page to GitHub Pages. Needs one setting of the repository, once: Settings → Pages → Source → "GitHub Actions".
name: Pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions: {}

# One publication at a time. One that has begun is finished: half of one would be no page.
concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  test:
    uses: ./.github/workflows/test.yml
    permissions:
      contents: read

  build:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: site
        uses: actions/configure-pages@v6
      - uses: ./.github/actions/prepare
      - run: cargo xtask build
        env:
          # Previews in chats name the page and its picture by their full addresses.
          RINGSIDE_URL: ${{ steps.site.outputs.base_url }}/
          RINGSIDE_SOURCE_URL: ${{ github.server_url }}/${{ github.repository }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  publish:
    needs: [test, build]
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.publication.outputs.page_url }}
    steps:
      - id: publication
        uses: actions/deploy-pages@v5
