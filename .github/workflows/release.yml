# `npm version --allow-same-version VERSION` updates the changelog, commits and tags. `git push --follow-tags` starts
# this workflow.
name: release
on:
  push:
    tags: ["v*"]
permissions: {}
env:
  IMAGE: ghcr.io/${{ github.repository }}

jobs:
  test:
    uses: ./.github/workflows/test.yml
    with:
      # The short tier, and each folder of test/system. `alerts` includes `checks`.
      tiers: >-
        ["", "full alerts", "full ceph", "full e2e", "full frr", "full guest", "full incus", "full lxd", "full ovn",
        "full packaging", "full probes", "full reads", "full reboot", "full vm",
        "full archive bmc cli dashboards hosts http insights released restarts services switch"]
    permissions:
      contents: read

  packages:
    needs: test
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
          check-latest: true
      - run: test "v$(node -p 'require("./package.json").version')" = "$GITHUB_REF_NAME"
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends debhelper
      - run: npm ci
      # The packages include this release of Node, which can be newer than those of the job `test`.
      - run: npm test
      - run: packaging/download-node.sh "https://nodejs.org/dist/$(node --version)" "$RUNNER_TEMP/node"
      - run: npm run package -- out "$RUNNER_TEMP"/node/*
        env:
          DEBFULLNAME: ${{ github.repository_owner }}
          DEBEMAIL: ${{ github.repository_owner }}@users.noreply.github.com
      - run: npm sbom --omit dev --sbom-format cyclonedx >out/rackwatch.cdx.json
      - run: node packaging/changelog.ts notes | gh release create "$GITHUB_REF_NAME" --notes-file - out/*
        env:
          GH_TOKEN: ${{ github.token }}

  # A job of its own, so that a refusal by npm blocks nothing else, and can be repeated alone.
  npm:
    needs: packages
    runs-on: ubuntu-latest
    permissions:
      contents: read
      id-token: write # trusted publishing, which needs npm 11.5.1 or newer
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
          check-latest: true
      - run: npm ci
      # npm rejects the package if its `repository` is not the trusted one.
      - run: npm pkg set "repository.url=git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
      - run: npm publish --provenance --access public

  image:
    needs: test
    runs-on: ubuntu-latest
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - run: echo "$TOKEN" | docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
        env:
          TOKEN: ${{ github.token }}
      - run: docker run --privileged --rm tonistiigi/binfmt:qemu-v10.2.3-68 --install arm64
      - run: docker buildx create --use
      - run: |
          docker buildx build --push --platform linux/amd64,linux/arm64 --sbom=true --provenance=mode=max \
            --build-arg "REVISION=$GITHUB_SHA" \
            --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" \
            --label "org.opencontainers.image.revision=$GITHUB_SHA" \
            --label "org.opencontainers.image.version=${GITHUB_REF_NAME#v}" \
            --tag "${IMAGE,,}:${GITHUB_REF_NAME#v}" --tag "${IMAGE,,}:latest" .

  site:
    needs: test
    runs-on: ubuntu-latest
    permissions:
      id-token: write
      pages: write
    environment: github-pages
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
      - run: npm ci
      - run: npm run docs:site -- site
      - uses: actions/upload-pages-artifact@184611a949513b20f61dfa428290541c8711cfdf # v5.0.1
        with:
          path: site
      - uses: actions/deploy-pages@368f82528645a54fb793d4d04e342629a3f51346 # v5.0.1
