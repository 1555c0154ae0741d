import { defineFacts } from '../../engine/insight.ts';
import type { NodeFacts } from '../../protocols/node-exporter/facts.ts';
import { SMART_PACKAGES } from '../../protocols/node-exporter/smart/remedies.ts';

export { controllerOf, describeBay, isVirtualDrive, wwnOf } from '../../protocols/drive.ts';
export { type FilesystemFacts, type NodeFacts, WRITABLE_DISK } from '../../protocols/node-exporter/facts.ts';
export type { SmartDrive } from '../../protocols/node-exporter/smart/host-drives.ts';
export { INSTALL_SMART_COLLECTORS, unlistedDrive } from '../../protocols/node-exporter/smart/remedies.ts';

/** Each target has the name of its member. */
export const nodeFacts = defineFacts<NodeFacts>('node');

export const INSTALL_NODE_EXPORTER = 'sudo apt install --no-install-recommends prometheus-node-exporter';
export const INSTALL_WITH_SMART = `${INSTALL_NODE_EXPORTER} ${SMART_PACKAGES}`;
