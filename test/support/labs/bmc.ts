import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { systemClock } from '../../../src/engine/clock.ts';
import { type Credentials, IpmiClient } from '../../../src/protocols/ipmi/index.ts';
import { udpTransport } from '../../../src/protocols/ipmi/transport.ts';
import { IpmiBmc, type IpmiBmcOptions } from '../../../src/sources/bmc/hardware/ipmi-bmc.ts';
import { labRoot, run, script } from './lab.ts';

export const simPort = 9623;
export const simAddress = (number = 1): string => `127.0.62.${number}`;

/** Users of the simulator: one with read access, and an administrator. */
export const monitor = { user: 'monitor', password: () => 's3cret-mon', privilege: 'user' } as const;
export const admin = { user: 'ADMIN', password: () => 'ADMIN', privilege: 'administrator' } as const;

/** Simulators of servers that are off, or on with `powered`. */
export const startSims = (count = 1, { powered = false } = {}): Promise<string> =>
  script('bmc', 'up.sh', { args: [String(count)], env: { POWERED: powered ? '1' : '' } });
export const stopSims = (): Promise<string> => script('bmc', 'down.sh');

/** Sends commands to the console of a simulator. */
export const simConsole = (number: number, ...commands: string[]): Promise<string> =>
  script('bmc', 'console.sh', { args: [simAddress(number), ...commands] });

/** Numbers of the simulated power supply sensors, and their bits according to IPMI table 42-3. */
export const supplies = { PS1: 0xc8, PS2: 0xc9 } as const;
export const supplyBits = { present: 0, failed: 1, inputLost: 3 } as const;

/** Console command for a bit of a discrete sensor: `sensor_set_bit ADDRESS LUN NUMBER BIT VALUE EVENT`. */
export const setSensorBit = (sensor: number, bit: number, value: 0 | 1): string =>
  `sensor_set_bit 0x20 0 ${sensor} ${bit} ${value} 0`;

/** Repairs the power supply that has failed at the start. */
export const repairSupply = [supplyBits.failed, supplyBits.inputLost].map((bit) => setSensorBit(supplies.PS2, bit, 0));

/** Stops or continues the simulator's process, to simulate a hanging BMC. */
export function signalSim(number: number, signal: 'SIGSTOP' | 'SIGCONT'): void {
  process.kill(Number(readFileSync(join(labRoot, 'bmc', `bmc${number}`, 'pid'), 'utf8')), signal);
}

export function openSim(number: number, credentials: Credentials, options: Partial<IpmiBmcOptions> = {}): IpmiBmc {
  return new IpmiBmc({
    transport: udpTransport(simAddress(number), simPort),
    credentials,
    window: 4,
    clock: systemClock,
    ...options,
  });
}

export const openClient = (number: number, credentials: Credentials): IpmiClient =>
  new IpmiClient({ transport: udpTransport(simAddress(number), simPort), credentials, idle: 'keep' });

/** Output of ipmitool by line, with trimmed cells. */
export async function ipmitool(number: number, ...args: string[]): Promise<string[][]> {
  const login = [
    '-I',
    'lanplus',
    '-C',
    '3',
    '-H',
    simAddress(number),
    '-p',
    String(simPort),
    '-U',
    'ADMIN',
    '-P',
    'ADMIN',
  ];
  const text = await run('ipmitool', [...login, '-R', '4', ...args]);
  return text
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => line.split('|').map((cell) => cell.trim()));
}

/** Readings of FreeIPMI by sensor name. Its cache is in `home`, which is deleted. */
export async function freeipmiSensors(number: number, home: string): Promise<Map<string, string>> {
  const login = [
    '-h',
    `${simAddress(number)}:${simPort}`,
    '-D',
    'LAN_2_0',
    '-u',
    'ADMIN',
    '-p',
    'ADMIN',
    '-l',
    'ADMIN',
  ];
  const args = ['-W', 'opensesspriv', '--no-header-output', '--comma-separated-output', '--sdr-cache-recreate'];
  const text = await run('ipmi-sensors', [...login, ...args], { env: { HOME: home } });
  const rows = text.split('\n').flatMap((line) => {
    const cells = line.split(',');
    return cells.length >= 6 ? [[cells[1] ?? '', cells[3] ?? ''] as const] : [];
  });
  return new Map(rows);
}

interface Proxy {
  readonly port: number;
  /** Number of dropped datagrams. */
  lost(): number;
  close(): void;
}

/**
 * A bad network in front of a simulator: drops every `loseEvery`th datagram, and delays responses by `delayMs` each,
 * like a BMC that processes one request at a time.
 */
export async function startProxy(number: number, { delayMs = 0, loseEvery = 0 }): Promise<Proxy> {
  const [clientSide, bmcSide] = [createSocket('udp4'), createSocket('udp4')];
  let [count, lost, nextFreeMs, clientPort] = [0, 0, 0, 0];
  const passes = () => {
    const isLost = loseEvery > 0 && ++count % loseEvery === 0;
    lost += isLost ? 1 : 0;
    return !isLost;
  };
  let isOpen = true;
  clientSide.on('message', (bytes, { port }) => {
    clientPort = port;
    if (passes()) bmcSide.send(bytes);
  });
  bmcSide.on('message', (bytes) => {
    const now = performance.now();
    nextFreeMs = Math.max(nextFreeMs, now) + delayMs;
    const send = () => isOpen && clientSide.send(bytes, clientPort, '127.0.0.1');
    if (passes()) setTimeout(send, nextFreeMs - now);
  });
  bmcSide.connect(simPort, simAddress(number));
  await once(bmcSide, 'connect');
  clientSide.bind(0, '127.0.0.1');
  await once(clientSide, 'listening');
  const close = () => {
    isOpen = false;
    clientSide.close();
    bmcSide.close();
  };
  return { port: clientSide.address().port, lost: () => lost, close };
}
