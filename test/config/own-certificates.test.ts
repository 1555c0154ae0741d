import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { listOwnCertificates } from '../../src/config/own-certificates.ts';
import type { Config } from '../../src/config/schema.ts';
import { createIdentity } from '../../src/self-signed.ts';
import { configFile } from '../cli/program.ts';
import { runCommand } from '../cli/run-command.ts';
import { temporaryFile } from '../support/temporary.ts';

async function writeIdentity(validDays: number) {
  const { certificate, fingerprint, key } = await createIdentity({
    commonName: 'rackwatch',
    usage: 'client',
    validDays,
  });
  const files = { certificate: temporaryFile('client.crt'), key_file: temporaryFile('client.key') };
  writeFileSync(files.certificate, certificate);
  writeFileSync(files.key_file, key);
  return { files, fingerprint: fingerprint.slice(0, 12) };
}

test('lists each client certificate once, except the main one of LXD', async () => {
  const [main, metrics, other] = await Promise.all([1, 2, 3].map(async (days) => (await writeIdentity(days)).files));
  const sources = { frr: { lxd: main }, lxd: { ...main, metrics }, nginx: { servers: [other, other] } };
  const config = { sources, links: { certificate: '/nowhere' } } as unknown as Config;
  expect(listOwnCertificates(config).map(({ name }) => name)).toEqual([
    'sources.lxd.metrics',
    'sources.nginx.servers.0',
  ]);
});

test('a client certificate for OVN that expires has a metric and findings, also while OVN does not answer', async () => {
  const { files, fingerprint } = await writeIdentity(5);
  const ovn = { northbound: [`unix:${temporaryFile('socket')}`], tls: { authority: files.certificate, ...files } };
  const { stdout } = await runCommand('dump', '--config', configFile(JSON.stringify({ sources: { ovn } })));
  const labels = `kind="own",name="sources.ovn.tls",fingerprint="${fingerprint}"`;
  expect(stdout).toContain(`\nrackwatch_certificate_expiry_timestamp_seconds{${labels}} 1`);
  expect(stdout.match(/(?<=^rackwatch_finding\{check=")Certificate\w+/gm)?.sort()).toEqual([
    'CertificateExpiresSoon',
    'CertificateExpiring',
  ]);
});
