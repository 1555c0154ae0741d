import { installNode, NODE_OF_RELEASE, nodeVersionOfImage } from './shipped.mjs';

// `npm run bench` starts this file first, because the benchmarks have no network.
for (const version of [nodeVersionOfImage(), NODE_OF_RELEASE]) {
  try {
    installNode(version);
  } catch {
    console.error(`cannot download Node ${version}: the benchmarks that need it will fail`);
  }
}
