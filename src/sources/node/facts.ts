import { defineFacts } from '../../engine/insight.ts';
import type { NodeFacts } from '../../protocols/node-exporter/facts.ts';

export { type FilesystemFacts, type NodeFacts, WRITABLE_DISK } from '../../protocols/node-exporter/facts.ts';

/** Each target has the name of its member. */
export const nodeFacts = defineFacts<NodeFacts>('node');

export const INSTALL_NODE_EXPORTER = 'sudo apt install --no-install-recommends prometheus-node-exporter';
