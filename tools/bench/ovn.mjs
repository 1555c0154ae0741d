import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { Session } from '../../dist/protocols/ovsdb/session.js';
import { northboundTables } from '../../dist/sources/ovn/northbound.js';
import { southboundTables } from '../../dist/sources/ovn/southbound.js';
import { median } from './cost.mjs';
import { inRenders } from './prom-client.mjs';
import { scaled } from './short.mjs';

const PORTS = scaled(10_000, 200);
const NETWORKS = 12;
const FLAPS = scaled(1000, 10);
/** Learned addresses of a cluster whose routers are connected to a large network. */
const NEIGHBOURS = scaled(300_000, 1000);
/** The first round includes compilation by V8 and garbage collection of the new replica. */
const ROUNDS = scaled(7, 1);

export const needs = ['ovsdb'];

/** Compares rackwatch with `ovsdb-client`, which is written in C, on real servers. */
export async function run(report) {
  await onServers(async (servers, sessions) => {
    const bindings = await fill(...sessions);
    await measure(report, servers, sessions[1], bindings);
  });
  await onServers(async (servers, sessions) => {
    await fillNeighbours(...sessions);
    await measureNeighbours(report, servers);
  });
}

async function onServers(measureServers) {
  const folder = mkdtempSync(join(tmpdir(), 'rackwatch-bench-'));
  const servers = ['nb', 'sb'].map((name) => startServer(folder, name));
  try {
    const sessions = await Promise.all(servers.map(({ socket }) => openSession(socket)));
    await measureServers(servers, sessions);
    for (const session of sessions) session.close();
  } finally {
    for (const { child } of servers) child.kill();
    await Promise.all(servers.map(({ ended }) => ended));
    rmSync(folder, { recursive: true });
  }
}

async function measure(report, servers, session, bindings) {
  const sameColumnsDump = dump(servers, [northboundTables, southboundTables]);
  const completeDump = dump(servers, []);
  const { sendCommand, end, ready } = await startClient(servers);
  if (ready.ports !== PORTS) throw new Error(`${ready.ports} ports instead of ${PORTS}`);
  report(
    `ovn: first replica of ${PORTS} ports, against ovsdb-client dump of the same columns`,
    ready.readyMs / sameColumnsDump.wallMs,
    'times',
    `${ready.readyMs.toFixed(0)} ms against ${sameColumnsDump.wallMs.toFixed(0)} ms; CPU ${ready.cpuMs.toFixed(0)} ms`,
    2,
  );
  report('ovn: peak of memory above empty', ready.grownBytes / 2 ** 20, 'MiB', `${PORTS} ports`, 120);
  const costs = [];
  for (let round = 0; round < ROUNDS; round++) {
    await sendCommand('watch');
    await flap(session, bindings, round % 2 === 1);
    costs.push((await sendCommand('flapped')).cpuMs);
  }
  const flaps = median(costs);
  report(
    `ovn: ${FLAPS} ports that flap, one transaction each, against one dump of the databases`,
    flaps / completeDump.cpuMs,
    'times',
    `${flaps.toFixed(0)} ms against ${completeDump.cpuMs.toFixed(0)} ms CPU; the first time ${costs[0].toFixed(0)}`,
    1 / 20,
  );
  const scrape = await sendCommand('scrape');
  await reportCpu(report, `ovn: a scrape in which nothing has changed, ${PORTS} ports`, scrape.cpuMs, 0.2);
  await end();
}

const reportCpu = async (report, name, ms, atMost) =>
  report(name, await inRenders(ms), 'renders', `${ms.toFixed(1)} ms CPU`, atMost);

/** OVN may learn many more addresses than there are configured objects. */
async function measureNeighbours(report, servers) {
  const { sendCommand, end, ready } = await startClient(servers);
  if (ready.neighbours !== NEIGHBOURS) throw new Error(`${ready.neighbours} neighbours instead of ${NEIGHBOURS}`);
  const name = `ovn: ${NEIGHBOURS} learned addresses`;
  const { wallMs } = dump(servers, []);
  const compareSeconds = (ms) =>
    `${(ms / 1000).toFixed(1)} s against ${(wallMs / 1000).toFixed(1)} s of ovsdb-client dump`;
  report(`${name}, first replica without them`, ready.readyMs / wallMs, 'times', compareSeconds(ready.readyMs), 0.5);
  const cpu = `CPU ${(ready.cpuMs / 1000).toFixed(1)} s`;
  report(`${name}, first replica`, ready.learnedMs / wallMs, 'times', `${compareSeconds(ready.learnedMs)}; ${cpu}`, 10);
  report(`${name}, peak of memory above empty`, ready.grownBytes / 2 ** 20, 'MiB', '', 400);
  await reportCpu(report, `${name}, a scrape in which nothing has changed`, (await sendCommand('scrape')).cpuMs, 0.2);
  await end();
  // Measuring turns doubles the CPU time.
  const measuringTurns = await startClient(servers, 'watched');
  await reportCpu(report, `${name}, longest turn of the event loop meanwhile`, measuringTurns.ready.longestTurnMs, 6);
  await measuringTurns.end();
}

async function startClient(servers, ...options) {
  const script = fileURLToPath(new URL('ovn-client.mjs', import.meta.url));
  const sockets = servers.map(({ socket }) => socket);
  const child = spawn(process.execPath, ['--expose-gc', script, ...sockets, ...options], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  const next = async () => JSON.parse((await lines.next()).value);
  const sendCommand = (command) => {
    child.stdin.write(`${command}\n`);
    return next();
  };
  const end = async () => {
    child.stdin.end();
    await once(child, 'exit');
  };
  return { ready: await next(), sendCommand, end };
}

function startServer(folder, name) {
  const schema = `/usr/share/ovn/ovn-${name}.ovsschema`;
  const [file, socket] = ['db', 'sock'].map((end) => join(folder, `${name}.${end}`));
  execFileSync('ovsdb-tool', ['-vconsole:off', 'create', file, schema]);
  const args = [
    '-vconsole:off',
    '--no-chdir',
    `--remote=punix:${socket}`,
    `--unixctl=${join(folder, `${name}.ctl`)}`,
    file,
  ];
  const child = spawn('ovsdb-server', args, { stdio: 'ignore' });
  return { socket, child, ended: once(child, 'exit'), database: name === 'nb' ? 'OVN_Northbound' : 'OVN_Southbound' };
}

async function openSession(path) {
  for (let attempt = 0; ; attempt++) {
    const stream = connect(path);
    try {
      await once(stream, 'connect');
      const options = { answerTimeoutMs: 60_000, idleMs: 60_000, maxMessageBytes: 2 ** 28, onNotification: () => {} };
      return new Session(stream, options);
    } catch (error) {
      if (attempt === 100) throw error;
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
  }
}

const portName = (port) => {
  const hex = port.toString(16).padStart(12, '0');
  return `lxd-net${2 + (port % NETWORKS)}-instance-a0020001-0002-4001-8000-${hex}-eth0`;
};
const map = (pairs) => ['map', Object.entries(pairs)];
const insert = (table, row, name) => ({ op: 'insert', table, row, 'uuid-name': name });

/** Creates rows like LXD and northd. Returns the UUIDs of the port bindings. */
async function fill(northbound, southbound) {
  const networks = Array.from({ length: NETWORKS }, (_, index) => `lxd-net${2 + index}`);
  const ports = Array.from({ length: PORTS }, (_, port) => port);
  const external_ids = (port) =>
    map({ lxd_location: `host${port % 3}`, lxd_switch: `lxd-net${2 + (port % NETWORKS)}-ls-int` });
  await transact(northbound, 'OVN_Northbound', [
    insert('NB_Global', {}),
    ...ports.map((port) =>
      insert('Logical_Switch_Port', { name: portName(port), up: true, external_ids: external_ids(port) }, `p${port}`),
    ),
    ...networks.map((name, index) => {
      const networkPorts = ports.filter((port) => port % NETWORKS === index).map((port) => ['named-uuid', `p${port}`]);
      return insert('Logical_Switch', { name: `${name}-ls-int`, ports: ['set', networkPorts] });
    }),
    ...networks.map((name) => insert('Logical_Router', { name: `${name}-lr` })),
  ]);
  const chassis = [0, 1, 2].flatMap((host) => [
    insert('Encap', { type: 'geneve', ip: `10.0.0.${host}`, chassis_name: `sys${host}` }, `e${host}`),
    insert('Chassis', { name: `sys${host}`, hostname: `host${host}`, encaps: ['named-uuid', `e${host}`] }, `c${host}`),
  ]);
  const datapaths = networks.map((name, index) =>
    insert('Datapath_Binding', { tunnel_key: index + 1, external_ids: map({ name: `${name}-ls-int` }) }, `d${index}`),
  );
  const bindings = ports.map((port) =>
    insert('Port_Binding', {
      logical_port: portName(port),
      tunnel_key: 1 + Math.floor(port / NETWORKS),
      datapath: ['named-uuid', `d${port % NETWORKS}`],
      chassis: ['named-uuid', `c${port % 3}`],
      up: true,
      external_ids: external_ids(port),
    }),
  );
  const head = [insert('SB_Global', {}), ...chassis, ...datapaths];
  const result = await transact(southbound, 'OVN_Southbound', [...head, ...bindings]);
  return result.slice(head.length).map(({ uuid }) => uuid);
}

const BATCH = Math.min(20_000, NEIGHBOURS);

async function fillNeighbours(northbound, southbound) {
  await transact(northbound, 'OVN_Northbound', [insert('NB_Global', {})]);
  const datapath = insert('Datapath_Binding', { tunnel_key: 1, external_ids: map({ name: 'lxd-net2-lr' }) });
  const [{ uuid }] = await transact(southbound, 'OVN_Southbound', [datapath, insert('SB_Global', {})]);
  for (let from = 0; from < NEIGHBOURS; from += BATCH) {
    const rows = Array.from({ length: BATCH }, (_, index) => {
      const number = from + index;
      const bytes = [number >> 16, (number >> 8) & 255, number & 255];
      const hex = bytes.map((byte) => byte.toString(16).padStart(2, '0')).join(':');
      const row = { logical_port: 'lxd-net2-lr-lrp-ext', ip: `10.${bytes.join('.')}`, mac: `00:16:3e:${hex}` };
      return insert('MAC_Binding', { ...row, datapath: uuid });
    });
    await transact(southbound, 'OVN_Southbound', rows);
  }
}

async function transact(session, database, operations) {
  const result = await session.request('transact', [database, ...operations]);
  const failed = result.find((operationResult) => operationResult?.error);
  if (failed) throw new Error(JSON.stringify(failed));
  return result;
}

async function flap(session, bindings, up) {
  for (let flap = 0; flap < FLAPS; flap++) {
    const where = [['_uuid', '==', bindings[(flap * 7) % PORTS]]];
    await transact(session, 'OVN_Southbound', [{ op: 'update', table: 'Port_Binding', where, row: { up } }]);
  }
}

/** Without tables, dumps the whole database. */
function dump(servers, selections) {
  const commands = servers.flatMap(({ database, socket }, index) => {
    const base = `ovsdb-client -t 60 dump unix:${socket} ${database}`;
    const tables = selections[index] && Object.entries(selections[index]);
    return tables ? tables.map(([table, { columns }]) => `${base} ${table} ${Object.keys(columns).join(' ')}`) : [base];
  });
  const script = `${commands.map((command) => `${command} >/dev/null || exit 1`).join('\n')}\ntimes`;
  const started = performance.now();
  const output = execFileSync('bash', ['-c', script], { encoding: 'utf8', env: { ...process.env, LC_ALL: 'C' } });
  const wallMs = performance.now() - started;
  const [user, system] = output.trim().split('\n')[1].split(' ').map(toMs);
  return { wallMs, cpuMs: user + system };
}

/** Parses `0m1.234s` from bash. */
function toMs(text) {
  const [, minutes, seconds] = /^(\d+)m([\d.]+)s$/.exec(text);
  return (Number(minutes) * 60 + Number(seconds)) * 1000;
}
