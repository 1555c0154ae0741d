import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { labRoot, run, until } from './lab.ts';
import { type Running, start } from './process.ts';
import { recordC3750x } from './snmp/c3750x.ts';

const folder = join(labRoot, 'snmp');

/** Login of both agents. */
export const snmpUser = { name: 'monitor', password: 'signs-and-proves', privacy: 'hides-from-all' };

export const simulator = { host: '127.53.3.2', port: 16_101 };
export const realAgent = { host: '127.53.3.1', port: 16_100, community: 'lab-reader' };

/** Records of the simulator; each is a community of SNMPv2c and a context of SNMPv3. */
const records = {
  single: recordC3750x(),
  stack: recordC3750x({ members: 4 }),
  broken: recordC3750x({ supply: 6, fan: 6 }),
  'one-supply': recordC3750x({ supply: 5 }),
} as const;
export type Recorded = keyof typeof records;

/** Runs Net-SNMP's client to get expected values. */
export const snmpget = (...oids: readonly string[]): Promise<string> =>
  run('snmpget', [...login, '-Oqv', `${realAgent.host}:${realAgent.port}`, ...oids]);
export const snmpwalk = (oid: string): Promise<string> =>
  run('snmpwalk', [...login, '-Oqv', `${realAgent.host}:${realAgent.port}`, oid]);
const login = ['-v2c', '-c', realAgent.community, '-t', '2'];

/** SNMP agents: snmpsim with a slow C3750X, and Net-SNMP's daemon. */
export async function startSimulator(): Promise<Running> {
  const data = join(folder, 'data');
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(data, { recursive: true });
  for (const [name, text] of Object.entries(records)) writeFileSync(join(data, `${name}.snmprec`), text);
  const { name, password, privacy } = snmpUser;
  const running = start('snmpsimd', 'snmpsimd', [
    ...[`--data-dir=${data}`, `--cache-dir=${join(folder, 'cache')}`, '--process-user=root', '--process-group=root'],
    ...['--v3-engine-id=80000009030068BC0C000001', `--v3-user=${name}`, `--v3-auth-key=${password}`],
    ...['--v3-auth-proto=SHA', `--v3-priv-key=${privacy}`, '--v3-priv-proto=AES'],
    // Must be the last option, because the endpoint uses the options before it.
    `--agent-udpv4-endpoint=${simulator.host}:${simulator.port}`,
  ]);
  const answers = () =>
    run('snmpget', ['-v2c', '-c', 'single', '-r0', '-Oqv', `${simulator.host}:${simulator.port}`, '1.3.6.1.2.1.1.5.0']);
  await until(answers, { what: 'snmpsimd answers' });
  return running;
}

const FAKETIME = '/usr/lib/x86_64-linux-gnu/faketime/libfaketime.so.1';

/**
 * Starts Net-SNMP's daemon. Its state remains between starts, so that it counts them (snmpEngineBoots).
 * @param speed factor by which its clock is accelerated
 */
export async function startRealAgent(speed = 1): Promise<Running> {
  const agentFolder = join(folder, 'snmpd');
  mkdirSync(agentFolder, { recursive: true });
  const { name, password, privacy } = snmpUser;
  const lines = [
    `agentAddress udp:${realAgent.host}:${realAgent.port}`,
    `rocommunity ${realAgent.community} 127.0.0.0/8`,
    `createUser ${name} SHA ${password} AES ${privacy}`,
    `createUser ${name}256 SHA-256 ${password} AES ${privacy}`,
    ...[`rouser ${name} priv`, `rouser ${name}256 priv`, 'sysName agent1'],
  ];
  writeFileSync(join(agentFolder, 'snmpd.conf'), `${lines.join('\n')}\n`);
  const clock = speed === 1 ? {} : { LD_PRELOAD: FAKETIME, FAKETIME: `+0 x${speed}` };
  const env = { SNMP_PERSISTENT_DIR: join(agentFolder, 'kept'), SNMPCONFPATH: agentFolder, ...clock };
  const running = start('snmpd', 'snmpd', ['-f', '-Lo', '-C', '-c', join(agentFolder, 'snmpd.conf')], { env });
  await until(() => snmpget('1.3.6.1.2.1.1.5.0'), { what: 'snmpd answers' });
  return running;
}
