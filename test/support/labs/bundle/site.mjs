// site.mjs FOLDER: starts the environment of the bundle in this network namespace: the simulated cluster, with its
// rackwatch configuration in FOLDER, and a receiver for alerts at 127.0.0.1:8080. The receiver counts pings, stores
// alerts and returns both at GET /. PUT and DELETE /transit restore and interrupt the sessions with the providers.
import { chmodSync, readdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { startDemoRack } from '../../../../dist/demo/index.js';
import { systemClock } from '../../../../dist/engine/clock.js';

const [folder = ''] = process.argv.slice(2);
const inContainer = '/etc/rackwatch';
process.env.TMPDIR = folder;

const rack = await startDemoRack(systemClock, 1);
// One router and some BMCs are sufficient for testing the bundle, and cheap enough for two rackwatch replicas.
const { defaults, targets } = rack.sources.bmc;
const { address, member, port } = targets.find(({ protocol = 'ipmi' }) => protocol === 'ipmi');
const fleet = { modules: { default: { ...defaults, port } }, members: [{ member, address }] };
const config = { sources: { frr: rack.sources.frr, bmc: { fleet } } };
writeFileSync(join(folder, 'rackwatch.yaml'), JSON.stringify(config).replaceAll(folder, inContainer));
// The container runs as a different user.
for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true }))
  chmodSync(join(entry.parentPath, entry.name), 0o777);
chmodSync(folder, 0o777);

const messages = [];
let pings = 0;
const faults = rack.state.faults;
const peers = ['192.0.2.1', '192.0.2.2'];
const routes = {
  'GET /': () => JSON.stringify({ pings, messages }),
  'POST /ping': () => void pings++,
  'POST /alerts': (body) => void messages.push(JSON.parse(body)),
  'DELETE /transit': () => peers.forEach((peer) => void faults.downPeers.add(peer)),
  'PUT /transit': () => faults.downPeers.clear(),
};
createServer(async (request, response) => {
  const chunks = await request.toArray();
  response.end(routes[`${request.method} ${request.url}`]?.(Buffer.concat(chunks).toString()) ?? '');
}).listen(8080, '127.0.0.1', () => process.stdout.write('ready\n'));
