import { installNode, NODE_OF_RELEASE, nodeVersionOfImage } from './shipped.mjs';

// `npm run bench` and `npm run soak` start this file first, because they have no network later.
for (const version of [nodeVersionOfImage(), NODE_OF_RELEASE]) {
  try {
    installNode(version);
  } catch {
    console.error(`cannot download Node ${version}: the benchmarks that need it will fail`);
  }
}
