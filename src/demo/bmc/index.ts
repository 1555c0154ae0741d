import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { WallClock } from '../../engine/clock.ts';
import { drivesOf } from '../drives.ts';
import { noFaults, type RackFaults } from '../faults.ts';
import { members } from '../rack.ts';
import { listen, listenUdp, type RunningServer } from '../server.ts';
import type { SimulatedSystem } from '../system.ts';
import { type Board, createBoard } from './board.ts';
import { createFaultUpdater } from './board-faults.ts';
import { createLoadFollower } from './board-load.ts';
import { createCommands } from './commands.ts';
import { buildResources } from './redfish-resources.ts';
import { createRedfishServer } from './redfish-server.ts';
import { RmcpServer } from './rmcp-server.ts';

export interface SimulatedBmcs extends SimulatedSystem {
  /** Boards by member. Changes are visible to all clients of the BMC. */
  readonly boards: ReadonlyMap<string, Board>;
}

interface BmcDemoOptions {
  /** Whether a member is powered on. Called for each request. The BMC itself always runs, on standby power. */
  readonly isPowered?: (member: string) => boolean;
  readonly faults?: RackFaults;
  /** With a clock, power, temperatures and fans follow the load of each server. Otherwise they are constant. */
  readonly clock?: WallClock;
}

const USER = 'monitor';
const PASSWORD = 'demo';

/** Starts a BMC for each member. All support IPMI, but the configuration uses Redfish for the last one. */
export async function startBmcs({
  isPowered = () => true,
  faults = noFaults(),
  clock,
}: BmcDemoOptions = {}): Promise<SimulatedBmcs> {
  const folder = mkdtempSync(join(tmpdir(), 'rackwatch-demo-bmc-'));
  const passwordFile = join(folder, 'password');
  writeFileSync(passwordFile, `${PASSWORD}\n`, { mode: 0o600 });
  const boards = new Map(members.map(({ name }) => [name, createBoard(name)]));
  const servers: RunningServer[] = [];
  const targets: object[] = [];
  for (const [index, { name: member }] of members.entries()) {
    const board = boards.get(member) as Board;
    const isUnresponsive = () => faults.silentBmcs.has(member);
    const updateFaults = createFaultUpdater(board, faults);
    const followLoad = createLoadFollower(board, faults);
    // Runs before each request, so that every response reflects the active faults.
    const refresh = () => {
      setPower(board, isPowered(member));
      updateFaults();
      if (clock) followLoad(clock.now());
    };
    const ipmi = await startIpmi(board, isUnresponsive, refresh);
    servers.push(ipmi);
    if (index < members.length - 1) {
      targets.push({ member, address: '127.0.0.1', port: ipmi.port, protocol: 'ipmi' });
      continue;
    }
    for (const drive of drivesOf(member))
      board.drives.push({ ...drive, name: `Disk.Bay.${drive.bay}`, fault: undefined });
    const redfish = await startRedfish(board, isUnresponsive, refresh);
    servers.push(redfish);
    targets.push({ member, address: '127.0.0.1', port: redfish.port, protocol: 'redfish', plain_http: true });
  }
  const close = async () => {
    await Promise.all(servers.map((server) => server.close()));
    rmSync(folder, { recursive: true, force: true });
  };
  return { boards, config: { defaults: { user: USER, password_file: passwordFile }, targets }, close };
}

function startIpmi(board: Board, isUnresponsive: () => boolean, refresh: () => void): Promise<RunningServer> {
  const server = new RmcpServer({
    users: [{ name: USER, password: PASSWORD, privilege: 4 }],
    run: createCommands(board),
    guid: Buffer.from(board.name.padEnd(16, '.')),
    algorithms: [1, 3],
  });
  return listenUdp((datagram) => {
    if (isUnresponsive()) return undefined;
    const { firmware } = board;
    refresh();
    // A BMC restarts to run another firmware.
    if (board.firmware !== firmware) server.restart();
    return server.answer(datagram);
  });
}

function startRedfish(board: Board, isUnresponsive: () => boolean, refresh: () => void): Promise<RunningServer> {
  const resources = () => {
    refresh();
    return buildResources(board);
  };
  const server = createRedfishServer({ user: USER, password: PASSWORD, resources });
  return listen(server, 0, isUnresponsive);
}

/** A server that is off has no temperature or fan readings, and only its BMC draws power. */
function setPower(board: Board, isPowered: boolean): void {
  if (board.powerOn === isPowered) return;
  board.powerOn = isPowered;
  board.watts = isPowered ? 212 : 9;
  const nominalSensors = createBoard(board.name).sensors;
  for (const [index, sensor] of board.sensors.entries())
    if (sensor.type === 1 || sensor.type === 4) sensor.value = isPowered ? nominalSensors[index]?.value : undefined;
}
