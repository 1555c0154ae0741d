import { chooseRackSize } from '../../dist/demo/size.js';

/**
 * Simulates a cluster in a separate process, so that its CPU time is not measured. Sends the configuration that reads
 * it, and handles the messages `kill` and `revive` with a member.
 */

chooseRackSize(JSON.parse(process.argv[2]));
// The inventory is created on import.
const { startDemoRack } = await import('../../dist/demo/index.js');
const { insights, sources, state } = await startDemoRack();
process.on('message', ({ member, what }) => state[what](member));
process.on('disconnect', () => process.exit());
process.send({ insights, sources });
