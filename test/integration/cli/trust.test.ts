import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { parse } from 'yaml';
import { LxdCluster } from '../../../src/protocols/lxd/cluster.ts';
import { shakeHands } from '../../../src/protocols/tls/handshake.ts';
import { createIdentity } from '../../../src/self-signed.ts';
import { startTlsCluster } from '../../cli/init/fake-tls-cluster.ts';
import { runInit, runTrust } from '../../cli/init/run-init.ts';
import { configFile } from '../../cli/program.ts';
import { runCommand } from '../../cli/run-command.ts';
import { generousTimeout } from '../../support/eventually.ts';

const DOMAIN = 'incus.example.net';
const acme = { 'acme.domain': DOMAIN };
const issue = (commonName: string, host = DOMAIN) => createIdentity({ commonName, usage: 'server', hosts: [host] });
const [first, renewed, foreign] = [
  await issue('first'),
  await issue('renewed'),
  await issue('foreign', 'other.example.net'),
];

/** Each certificate is its own CA here. test/system/incus/certificate.test.ts has a real chain. */
const installCa = () =>
  vi.stubEnv(
    'NODE_EXTRA_CA_CERTS',
    configFile([first, renewed, foreign].map(({ certificate }) => certificate).join('')),
  );
afterEach(() => void vi.unstubAllEnvs());

async function examine(file: string) {
  const patient = join(file, '../patient.yaml');
  writeFileSync(
    patient,
    `scrape_timeout: 5m\n${readFileSync(file, 'utf8').replace('  incus:\n', '$&    timeout: 5m\n')}`,
  );
  const { stdout } = await runCommand('doctor', '--json', '--config', patient);
  const { targets, verdict } = JSON.parse(stdout);
  const refused = targets.flatMap(({ code, target }: Record<string, string>) => (code === 'tls' ? target : []));
  return { refused, isRead: targets[0].reached, sentence: verdict.sentence, warns: stdout.includes('ACME renews') };
}

async function setUp(config?: object) {
  const cluster = await startTlsCluster(first, config);
  return { cluster, ...(await runInit({ token: cluster.token })) };
}

test('with ACME, a renewal needs nothing, and each member is verified by CA and name', async () => {
  installCa();
  const { cluster, file } = await setUp(acme);
  cluster.replaceCertificate(renewed);
  expect(await examine(file)).toMatchObject({ isRead: true, refused: [], warns: false });
  expect((await runInit({ config: file })).output).toContain(`Verified by the name ${DOMAIN}`);
  for (const certificate of [foreign, await issue('unknown CA')]) {
    cluster.replaceCertificate(certificate, 1);
    expect(await examine(file)).toMatchObject({ isRead: true, refused: ['m2'] });
  }
});

test('a pinned ACME certificate gets a warning until trust replaces the pin', async () => {
  const { cluster, file, output } = await setUp(acme);
  expect(output).toContain('! ACME renews the pinned certificate');
  expect(await examine(file)).toMatchObject({ warns: true });
  installCa();
  await runTrust(file, ['y']);
  cluster.replaceCertificate(renewed);
  expect(await examine(file)).toMatchObject({ isRead: true, refused: [], warns: false });
});

test('a changed certificate is named, and refused until all members have it and the user confirms it', async () => {
  const { cluster, file, text } = await setUp();
  cluster.replaceCertificate(renewed, 1);
  expect((await examine(file)).sentence).toContain('m2 has another certificate than the pinned one');
  await expect(runTrust(file, ['y'])).rejects.toThrow('different certificates');
  cluster.replaceCertificate(renewed);
  expect((await examine(file)).sentence).toMatch(
    /^Unknown: Incus has another certificate than the pinned one \(run "rackwatch trust"\)\./,
  );
  await expect(runInit({ config: file })).rejects.toThrow('run "rackwatch trust"');
  await expect(runTrust(file, [])).rejects.toThrow('not confirmed');
  expect(readFileSync(file, 'utf8')).toBe(text);
  expect(await runTrust(file, ['y'])).toContain(renewed.fingerprint);
  expect(readFileSync(file, 'utf8')).toBe(text.replace(first.fingerprint, renewed.fingerprint));
});

test('replaces files, aliases and the pins of other sources, although a member is down', async () => {
  const cluster = await startTlsCluster(renewed);
  const file = configFile(
    `\ufeffsources:
  incus:
    endpoints: &members [https://127.0.0.1:1, ${cluster.endpoints[0]}]
    token_file: token
    server_certificate: &pin cluster.crt # Mine.
  frr:
    lxd: { endpoints: *members, token_file: token, server_certificate: *pin }
    routers: [{ name: r1, lxd: { instance: r1, server_fingerprint: ${first.fingerprint.toUpperCase()} } }]
`.replaceAll('\n', '\r\n'),
  );
  writeFileSync(join(file, '../cluster.crt'), first.certificate);
  await runTrust(file, ['yes']);
  const text = readFileSync(file, 'utf8');
  const { frr, incus } = parse(text).sources;
  for (const access of [incus, frr.lxd, frr.routers[0].lxd])
    expect(access.server_fingerprint).toBe(renewed.fingerprint);
  expect(text).toContain('# Mine.');
});

test('the first refused handshake ends the connections that were opened with the old certificate', async () => {
  const { endpoints, replaceCertificate } = await startTlsCluster(first);
  const client = new LxdCluster({ endpoints, pin: first.fingerprint, maxBodyBytes: 10_000 });
  onTestFinished(() => client.close());
  const read = () => client.get('/1.0', generousTimeout());
  await read();
  replaceCertificate(renewed);
  await Promise.allSettled([read(), read()]);
  await expect(read()).rejects.toThrow('is not the pinned one');
});

test('the first connection of init sends a host name as SNI, but no address', async () => {
  const {
    endpoints: [endpoint = ''],
    state,
  } = await startTlsCluster(first);
  for (const url of [endpoint, endpoint.replace('127.0.0.1', 'localhost')]) await shakeHands(url);
  expect(state.serverNames).toEqual(['localhost']);
});
