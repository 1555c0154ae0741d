import { X509Certificate } from 'node:crypto';
import { expect, test } from 'vitest';
import { describeIdentity } from '../../../src/protocols/tls/identity.ts';
import { createIdentity } from '../../../src/self-signed.ts';

const identityWith = (period: object) => createIdentity({ commonName: 'a', usage: 'client', ...period });

test('describes a valid certificate without dates', async () => {
  expect(describeIdentity(await identityWith({}))).toMatch(/CN=a \([0-9a-f]{12}\)$/);
});

test.each([
  ['expired on', 'validTo', { ageDays: 20, validDays: -1 }],
  ['not valid before', 'validFrom', { ageDays: -2 }],
] as const)('describes a certificate as %s its %s', async (text, field, period) => {
  const identity = await identityWith(period);
  expect(describeIdentity(identity)).toContain(`), ${text} ${new X509Certificate(identity.certificate)[field]}`);
});
