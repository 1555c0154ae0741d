import { fork, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { stringify } from 'yaml';
import { SnmpClient } from '../../dist/protocols/snmp/client.js';
import * as mib from '../../dist/sources/switch/mib.js';
import { recordC3750x } from '../../test/support/labs/snmp/c3750x.ts';
import { cpuMsFor } from './cost.mjs';
import { newestExporter } from './exporters.mjs';
import { cpuMsOf, freePort } from './process.mjs';
import { scaled } from './short.mjs';

const AGENT = { host: '127.53.3.4', port: 16_104 };
const ROUNDS = scaled(20, 1);

export const needs = ['snmp exporter'];

/** Tables that are read in every cycle. Single values are the same for both programs. */
const tables = Object.values(mib).filter((columns) => typeof columns === 'object' && columns !== mib.scalars);

/** Compares rackwatch with the newest snmp_exporter for the same columns of a simulated C3750X. */
export async function run(report) {
  const home = mkdtempSync(join(tmpdir(), 'rackwatch-bench-switch-'));
  const agent = startAgent(home);
  const proxy = await startProxy();
  const login = { community: () => 'single' };
  const client = new SnmpClient({ host: '127.0.0.1', port: proxy.port, login, timeoutMs: 5000 });
  const exporter = await startExporter(home, proxy.port);
  try {
    const readTables = async () => {
      for (const columns of tables) await client.walk(columns, AbortSignal.timeout(60_000));
    };
    await retry(readTables);
    await retry(exporter.scrape);
    await proxy.takeCount();
    const ownCost = await measure(agent, proxy, readTables);
    const exporterCost = await measure(agent, proxy, exporter.scrape);
    const ownMs = await cpuMsFor(readTables);
    report('switch: all tables of a C3750X', ownMs, 'ms CPU');
    const datagrams = `${ownCost.requests} against ${exporterCost.requests} requests`;
    report(
      'switch: datagrams, relative to snmp_exporter',
      ownCost.requests / exporterCost.requests,
      'ratio',
      datagrams,
      1 / 2,
    );
    const cpu = `${ownCost.agentMs} against ${exporterCost.agentMs} ms`;
    report(
      'switch: CPU of the agent, relative to snmp_exporter',
      ownCost.agentMs / exporterCost.agentMs,
      'ratio',
      cpu,
      1,
    );
  } finally {
    await client.close();
    proxy.close();
    await Promise.all([exporter.child, agent].map(stop));
    rmSync(home, { recursive: true });
  }
}

/** Mean of several readings. */
async function measure(agent, proxy, read) {
  const before = cpuMsOf(agent.pid);
  for (let i = 0; i < ROUNDS; i++) await read();
  return { agentMs: (cpuMsOf(agent.pid) - before) / ROUNDS, requests: (await proxy.takeCount()) / ROUNDS };
}

async function retry(work) {
  for (let retriesLeft = 100; ; retriesLeft--) {
    const error = await work().then(
      () => undefined,
      (reason) => reason,
    );
    if (!error) return;
    if (retriesLeft === 0) throw error;
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}

async function stop(child) {
  if (child.exitCode !== null) return;
  child.kill();
  await once(child, 'exit');
}

function startAgent(home) {
  const data = join(home, 'data');
  mkdirSync(data);
  writeFileSync(join(data, 'single.snmprec'), recordC3750x());
  const args = [`--data-dir=${data}`, `--cache-dir=${join(home, 'cache')}`];
  const owner = ['--process-user=root', '--process-group=root'];
  return spawn('snmpsimd', [...args, ...owner, `--agent-udpv4-endpoint=${AGENT.host}:${AGENT.port}`], {
    stdio: 'ignore',
  });
}

/** Proxy that counts requests. */
async function startProxy() {
  const child = fork(fileURLToPath(new URL('bmc-proxy.mjs', import.meta.url)), [AGENT.host, String(AGENT.port)]);
  const [{ port }] = await once(child, 'message');
  const takeCount = async () => {
    child.send('count');
    const [{ count }] = await once(child, 'message');
    return count;
  };
  return { port, takeCount, close: () => child.disconnect() };
}

/** Walks each column separately, and only exports metrics of the interface tables, which costs it less. */
async function startExporter(home, agentPort) {
  const module = {
    walk: tables.flatMap((columns) => Object.values(columns)),
    metrics: Object.entries(mib.interfaceColumns)
      .filter(([name]) => !/^if(Descr|Name|Alias)$/.test(name))
      .map(([name, oid]) => ({
        ...{ name, oid, type: 'gauge', help: name },
        indexes: [{ labelname: 'ifIndex', type: 'gauge' }],
      })),
    max_repetitions: 25,
    timeout: '5s',
  };
  const config = join(home, 'snmp.yml');
  writeFileSync(
    config,
    stringify({ auths: { public_v2: { version: 2, community: 'single' } }, modules: { switch: module } }),
  );
  const port = await freePort();
  const args = [`--config.file=${config}`, `--web.listen-address=127.0.0.1:${port}`, '--log.level=error'];
  const child = spawn(newestExporter('snmp'), args, { stdio: 'ignore' });
  const scrape = async () => {
    const response = await fetch(`http://127.0.0.1:${port}/snmp?target=127.0.0.1:${agentPort}&module=switch`);
    const text = await response.text();
    if (!/^ifHCInOctets\{/m.test(text)) throw new Error(`the exporter read nothing:\n${text}`);
  };
  return { child, scrape };
}
