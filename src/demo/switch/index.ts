import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { listenUdp } from '../server.ts';
import type { RackState } from '../state.ts';
import type { SimulatedSystem } from '../system.ts';
import { SnmpAgent } from './agent.ts';
import { leavesOf } from './leaves.ts';
import { SwitchState } from './ports.ts';

const COMMUNITY = 'demo';

/** Simulates the top-of-rack switch, a Cisco Catalyst 3750-X. */
export async function startSwitch(rack: RackState): Promise<SimulatedSystem> {
  const folder = mkdtempSync(join(tmpdir(), 'rackwatch-demo-switch-'));
  const communityFile = join(folder, 'community');
  writeFileSync(communityFile, `${COMMUNITY}\n`, { mode: 0o600 });
  const agent = new SnmpAgent(COMMUNITY, leavesOf(new SwitchState(rack)));
  const server = await listenUdp((datagram) =>
    rack.faults.silentSwitches.has('sw01') ? undefined : agent.answer(datagram),
  );
  const target = { name: 'sw01', address: '127.0.0.1', port: server.port, community_file: communityFile };
  return {
    config: { targets: [target] },
    close: async () => {
      await server.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
