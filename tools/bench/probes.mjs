import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { newestExporter } from './exporters.mjs';
import { exactCpuMsOf, freePort } from './process.mjs';
import { programOfImage } from './shipped.mjs';
import { scaled } from './short.mjs';

/**
 * CPU time of `rackwatch serve` and of blackbox_exporter for 100 HTTPS probes, each with a new connection and a chain of
 * three certificates. Both include the scrapes that deliver the results, and start their probes 20 ms apart.
 */
const PROBES = 100;
const [WARM_UP, ROUNDS] = [scaled(5, 1), scaled(10, 1)];

export const needs = ['blackbox exporter'];

/** The keys of the root, the intermediate and the site, as at Let's Encrypt. */
const chains = {
  ECDSA: ['P-384', 'P-384', 'P-256'].map((curve) => `ec -pkeyopt ec_paramgen_curve:${curve}`),
  RSA: ['rsa:4096', 'rsa:2048', 'rsa:2048'],
};

export async function run(report) {
  for (const [name, keys] of Object.entries(chains)) {
    const folder = mkdtempSync(join(tmpdir(), 'rackwatch-bench-'));
    const site = await startSite(folder, keys);
    const programs = [await startRackwatch(folder, site), await startBlackbox(folder, site)];
    try {
      await measure(programs, site, WARM_UP);
      const [own, peer] = await measure(programs, site, ROUNDS);
      const note = `${own.toFixed(0)} ms and ${peer.toFixed(0)} ms`;
      report(`probes: CPU of ${PROBES} HTTPS probes, ${name}`, own / peer, 'of blackbox', note);
    } finally {
      for (const { child } of programs) child.kill();
      site.server.close();
      rmSync(folder, { recursive: true });
    }
  }
}

/** The programs take turns. @returns the milliseconds per round of each */
async function measure(programs, site, rounds) {
  const before = programs.map(({ child }) => exactCpuMsOf(child.pid));
  site.handshakes = 0;
  for (let round = 0; round < rounds; round++) for (const program of programs) await program.round();
  if (site.handshakes !== programs.length * rounds * PROBES) throw new Error(`${site.handshakes} full handshakes`);
  return programs.map(({ child }, index) => (exactCpuMsOf(child.pid) - before[index]) / rounds);
}

async function startSite(folder, keys) {
  for (const [index, key] of keys.entries()) {
    const issuer = index === 0 ? '' : ` -CA ${index - 1}.crt -CAkey ${index - 1}.key`;
    const line = `req -x509 -nodes -newkey ${key} -subj /CN=${index} -addext subjectAltName=DNS:localhost -keyout ${index}.key -out ${index}.crt${issuer}`;
    execFileSync('openssl', line.split(' '), { cwd: folder, stdio: 'ignore' });
  }
  const read = (file) => readFileSync(join(folder, file), 'utf8');
  const server = createServer({ key: read('2.key'), cert: read('2.crt') + read('1.crt') }, (_, response) =>
    response.end('x'.repeat(10_000)),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const urls = Array.from({ length: PROBES }, (_, index) => `https://localhost:${server.address().port}/${index}`);
  const site = { server, urls, ca_file: join(folder, '0.crt'), handshakes: 0 };
  server.on('secureConnection', (socket) => socket.isSessionReused() || site.handshakes++);
  return site;
}

async function startProgram(file, config, commandOf, env) {
  const address = `127.0.0.1:${await freePort()}`;
  writeFileSync(file, JSON.stringify(config));
  const [command, ...args] = commandOf(address);
  const child = spawn(command, args, { env, stdio: 'ignore' });
  const get = async (path) => (await fetch(`http://${address}${path}`)).text();
  while (child.exitCode === null && (await get('/-/healthy').catch(() => undefined)) === undefined)
    await setTimeout(100);
  return { child, get };
}

function expectSuccesses(text) {
  const count = text.match(/^(rackwatch_)?probe_success.* 1$/gm)?.length;
  if (count !== PROBES) throw new Error(`${count} of ${PROBES} probes have passed`);
}

async function startRackwatch(folder, site) {
  const file = join(folder, 'rackwatch.yaml');
  const targets = site.urls.map((url) => ({ url, ca_file: site.ca_file, family: 'ipv4' }));
  const config = { read_interval: false, sources: { probes: { min_age: '1s', targets } } };
  const { env, flags, main, node } = programOfImage();
  const commandOf = (address) => [node, ...flags, main, 'serve', '--config', file, '--listen', address];
  const { child, get } = await startProgram(file, config, commandOf, env);
  // A scrape starts a round, and returns the results of the one before.
  const round = async () => {
    const expected = site.handshakes + PROBES;
    expectSuccesses(await get('/metrics'));
    while (site.handshakes < expected) await once(site.server, 'secureConnection');
  };
  return { child, round };
}

async function startBlackbox(folder, { ca_file, urls }) {
  const file = join(folder, 'blackbox.yaml');
  const config = {
    modules: { http_2xx: { prober: 'http', http: { preferred_ip_protocol: 'ip4', tls_config: { ca_file } } } },
  };
  const { child, get } = await startProgram(file, config, (address) => [
    newestExporter('blackbox'),
    `--config.file=${file}`,
    `--web.listen-address=${address}`,
  ]);
  const probe = (url, index) => setTimeout(20 * index).then(() => get(`/probe?target=${url}`));
  return { child, round: async () => expectSuccesses((await Promise.all(urls.map(probe))).join('')) };
}
