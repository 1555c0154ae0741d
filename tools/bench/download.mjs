import { installNode, nodeVersionOfImage } from './shipped.mjs';

// `npm run bench` and `npm run soak` start this file first, because they have no network later.
installNode(nodeVersionOfImage());
