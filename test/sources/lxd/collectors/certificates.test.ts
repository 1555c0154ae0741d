import { X509Certificate } from 'node:crypto';
import { expect, test } from 'vitest';
import { createIdentity } from '../../../../src/self-signed.ts';
import { collectOnce } from '../collect.ts';
import { cluster } from '../fake-cluster.ts';

const clientIdentity = await createIdentity({ commonName: 'a', usage: 'client', validDays: 5 });
const serverIdentity = await createIdentity({ commonName: 'b', usage: 'server' });
const info = cluster['/1.0'] as { environment: object };
const trusted = (name: string, certificate: string, type = 'client') => ({ name, type, certificate });

const collect = (list: unknown) =>
  collectOnce({
    ...cluster,
    '/1.0': { ...info, environment: { ...info.environment, certificate: serverIdentity.certificate } },
    '/1.0/certificates?recursion=1': list,
  });

const lines = (page: string): string[] =>
  page
    .split('\n')
    .filter((line) => line.startsWith('lxd_certificate_expiry_timestamp_seconds{'))
    .map((line) => line.replace('lxd_certificate_expiry_timestamp_seconds', ''));

const expiryOf = ({ certificate }: { certificate: string }) =>
  Date.parse(new X509Certificate(certificate).validTo) / 1000;
const fingerprintOf = ({ fingerprint }: { fingerprint: string }) => fingerprint.slice(0, 12);

test('the expiry of every certificate is exposed, also for two with the same name, and once for a repeated one', async () => {
  const { failures, page } = await collect([
    trusted('deploy', clientIdentity.certificate),
    trusted('deploy', serverIdentity.certificate),
    trusted('deploy', serverIdentity.certificate),
    trusted('m2', serverIdentity.certificate, 'server'),
  ]);
  expect(failures).toEqual({});
  expect(lines(page)).toEqual([
    `{kind="cluster",fingerprint="${fingerprintOf(serverIdentity)}"} ${expiryOf(serverIdentity)}`,
    `{kind="client",name="deploy",fingerprint="${fingerprintOf(clientIdentity)}"} ${expiryOf(clientIdentity)}`,
    `{kind="client",name="deploy",fingerprint="${fingerprintOf(serverIdentity)}"} ${expiryOf(serverIdentity)}`,
    `{kind="server",name="m2",fingerprint="${fingerprintOf(serverIdentity)}"} ${expiryOf(serverIdentity)}`,
  ]);
  expect(expiryOf(clientIdentity) - Date.now() / 1000).toBeLessThan(6 * 86_400);
});

test('a certificate of the server with a short validity period was issued by ACME', async () => {
  const { certificate, fingerprint } = await createIdentity({ commonName: 'b', usage: 'server', validDays: 90 });
  const { page } = await collectOnce({
    ...cluster,
    '/1.0': { ...info, environment: { ...info.environment, certificate } },
  });
  expect(lines(page)[0]).toContain(`{kind="cluster",name="acme",fingerprint="${fingerprint.slice(0, 12)}"} `);
});

test('an unreadable certificate is named, and the others are exposed', async () => {
  const { failures, page } = await collect([
    trusted('broken', 'no PEM'),
    trusted('deploy', clientIdentity.certificate),
  ]);
  expect(failures['cluster certificates']?.message).toMatch(/^certificate client broken: /);
  expect(lines(page)).toHaveLength(2);
});

test('the certificate of the cluster is exposed without a trust store; denied access is reported', async () => {
  const missing = await collect(404);
  expect([missing.failures['cluster certificates'], lines(missing.page).length]).toEqual([undefined, 1]);
  const forbidden = await collect(403);
  expect(forbidden.failures['cluster certificates']).toMatchObject({ code: 'forbidden' });
});

test('exposes fine-grained identities, and the others from the trust store', async () => {
  const responses = {
    ...cluster,
    '/1.0': { ...info, api_extensions: ['access_management_tls'] },
    '/1.0/certificates?recursion=1': [trusted('deploy', clientIdentity.certificate)],
    '/1.0/auth/identities?recursion=1': [
      { name: 'deploy', tls_certificate: clientIdentity.certificate },
      { name: 'rackwatch', tls_certificate: serverIdentity.certificate },
      { name: 'jane@example.net', tls_certificate: '' },
    ],
  };
  expect(lines((await collectOnce(responses)).page)).toEqual([
    `{kind="client",name="deploy",fingerprint="${fingerprintOf(clientIdentity)}"} ${expiryOf(clientIdentity)}`,
    `{kind="identity",name="rackwatch",fingerprint="${fingerprintOf(serverIdentity)}"} ${expiryOf(serverIdentity)}`,
  ]);
});
