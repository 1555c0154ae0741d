import { once } from 'node:events';
import { createServer } from 'node:http';
import pino from 'pino';
import { stringify } from 'yaml';
import { App } from '../../dist/app.js';
import { parseConfig } from '../../dist/config/problems.js';
import { configSchema } from '../../dist/config/schema.js';
import { bmc } from '../../dist/sources/bmc/index.js';
import { scaled } from './short.mjs';

/**
 * Measures requests and time for the first and for later readings of a slow BMC: 54 resources that take half a second
 * each.
 */

const DELAY_MS = scaled(500, 5);
const ROOT = '/redfish/v1';
const MODULES = 16;
const DRIVES = 12;
const SENSORS = 12;

const link = (path) => ({ '@odata.id': path });
const ok = { State: 'Enabled', Health: 'OK' };
const collection = (path, count, create) => ({
  [path]: { Members: Array.from({ length: count }, (_, i) => link(`${path}/${i}`)) },
  ...Object.fromEntries(Array.from({ length: count }, (_, i) => [`${path}/${i}`, { Id: String(i), ...create(i) }])),
});

const tree = {
  [ROOT]: { Chassis: link(`${ROOT}/Chassis`), Systems: link(`${ROOT}/Systems`), Managers: link(`${ROOT}/Managers`) },
  ...collection(`${ROOT}/Chassis`, 1, () => ({
    Name: 'Chassis',
    Sensors: link(`${ROOT}/Chassis/0/Sensors`),
    Power: link(`${ROOT}/Chassis/0/Power`),
  })),
  ...collection(`${ROOT}/Chassis/0/Sensors`, SENSORS, (i) => ({
    ...{ Name: `Temp ${i}`, ReadingType: 'Temperature', Reading: 30, Status: ok },
  })),
  [`${ROOT}/Chassis/0/Power`]: { PowerControl: [{ PowerConsumedWatts: 212 }] },
  ...collection(`${ROOT}/Systems`, 1, () => ({
    ...{ Name: 'System', PowerState: 'On', Status: ok },
    Memory: link(`${ROOT}/Systems/0/Memory`),
    Storage: link(`${ROOT}/Systems/0/Storage`),
  })),
  ...collection(`${ROOT}/Systems/0/Memory`, MODULES, (i) => ({ DeviceLocator: `DIMM ${i}`, Status: ok })),
  ...collection(`${ROOT}/Systems/0/Storage`, 1, () => ({
    Name: 'RAID',
    Status: ok,
    Drives: Array.from({ length: DRIVES }, (_, i) => link(`${ROOT}/Systems/0/Storage/0/Drives/${i}`)),
  })),
  ...Object.fromEntries(
    Array.from({ length: DRIVES }, (_, i) => [
      `${ROOT}/Systems/0/Storage/0/Drives/${i}`,
      { Id: String(i), Name: `Disk ${i}`, Status: ok },
    ]),
  ),
  ...collection(`${ROOT}/Managers`, 1, () => ({ Name: 'Manager', FirmwareVersion: '1.0', Status: ok })),
};

export async function run(report) {
  let requests = 0;
  const server = createServer((request, response) => {
    requests++;
    const resource = tree[request.url.replace(/\?.*$/, '').replace(/(?<=.)\/$/, '')];
    setTimeout(() => {
      response.writeHead(resource ? 200 : 404, { 'content-type': 'application/json' });
      response.end(JSON.stringify(resource ?? {}));
    }, DELAY_MS);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  process.env.BMC_BENCH_REDFISH = 'bench';
  const target = { member: 'slow', address: '127.0.0.1', port: server.address().port, plain_http: true };
  const login = { protocol: 'redfish', user: 'monitor', password: { env: 'BMC_BENCH_REDFISH' } };
  const text = stringify({ sources: { bmc: { min_age: '0s', timeout: '30s', defaults: login, targets: [target] } } });
  const config = parseConfig(configSchema([bmc]), text, 'bench');
  const app = new App({ config, sources: [bmc], insights: [], log: pino({ level: 'silent' }) });
  try {
    const cycle = async () => {
      const before = app.views()[0]?.lastCycle;
      await app.scrape(performance.now() + 120_000);
      while (app.views()[0]?.lastCycle === before || app.views()[0]?.lastCycle === undefined)
        await new Promise((resolve) => setTimeout(resolve, 50));
    };
    const [startedAt, note] = [performance.now(), `${Object.keys(tree).length} resources of ${DELAY_MS} ms`];
    let cycles = 0;
    let partCount = 0;
    while (partCount < MODULES + DRIVES && cycles < 20) {
      await cycle();
      cycles++;
      partCount = countComponents(app);
    }
    report('bmc: Redfish, first reading', requests, 'requests', note);
    report(
      'bmc: Redfish, time until all parts are read',
      (performance.now() - startedAt) / 1000,
      's',
      `${cycles} cycles`,
    );
    requests = 0;
    const steadyAt = performance.now();
    await cycle();
    report('bmc: Redfish, a steady reading', requests, 'requests', note);
    report('bmc: Redfish, a steady reading', (performance.now() - steadyAt) / 1000, 's', note);
  } finally {
    await app.close();
    server.closeAllConnections();
    server.close();
  }
}

function countComponents(app) {
  const [view] = app.views();
  const components = view?.snapshot?.facts?.components ?? [];
  return components.filter(({ kind }) => kind === 'memory' || kind === 'drive').length;
}
