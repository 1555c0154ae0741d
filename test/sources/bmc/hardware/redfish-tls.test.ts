import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterEach, describe, expect, test } from 'vitest';
import type { TlsOptions } from '../../../../src/protocols/tls/connector.ts';
import { fingerprintOfFile } from '../../../../src/protocols/tls/fingerprint.ts';
import { type RedfishFake, startRedfish } from '../../../support/fakes/bmc/redfish.ts';
import { deadline } from '../../../support/fakes/bmc/simulated.ts';
import { failure } from './failure.ts';

const path = (name: string) => fileURLToPath(new URL(`../fixtures/tls/${name}`, import.meta.url));
const file = (name: string) => readFileSync(path(name), 'utf8');
const pinOf = (name: string) => new X509Certificate(file(name)).fingerprint256;

let running: RedfishFake | undefined;
afterEach(async () => {
  await running?.close();
  running = undefined;
});

/** Starts a BMC with this certificate, and a client with these trusted certificates. */
const start = async (certificate: string, trust: TlsOptions): Promise<RedfishFake> => {
  running = await startRedfish(trust, { cert: file(certificate), key: file('server.key') });
  return running;
};

describe('trusts a BMC', () => {
  test.each<[string, string, TlsOptions]>([
    ['with a certificate of the configured CA', 'server.crt', { ca: file('ca.crt') }],
    ['with the pinned certificate', 'server.crt', { pin: pinOf('server.crt') }],
    [
      'with a fingerprint in lower case and without colons',
      'server.crt',
      { pin: pinOf('server.crt').replaceAll(':', '').toLowerCase() },
    ],
    ['with an expired pinned certificate', 'expired.crt', { pin: pinOf('expired.crt') }],
    ['with a pinned certificate for another address', 'other-address.crt', { pin: pinOf('other-address.crt') }],
  ])('%s', async (_, certificate, trust) => {
    const { bmc } = await start(certificate, trust);
    expect(await bmc.power(deadline())).toMatchObject({ watts: 212 });
    expect(bmc.certificate()).toEqual({
      fingerprint: fingerprintOfFile(path(certificate)),
      expiresAt: Date.parse(new X509Certificate(file(certificate)).validTo) / 1000,
      isPinned: trust.pin !== undefined,
    });
  });
});

describe('does not trust a BMC, and sends no login', () => {
  test.each<[string, string, TlsOptions, RegExp]>([
    [
      'with another certificate than the pinned one',
      'server.crt',
      { pin: pinOf('expired.crt') },
      /is not the pinned one/,
    ],
    ['with the fingerprint of its CA', 'server.crt', { pin: pinOf('ca.crt') }, /is not the pinned one/],
    ['with an expired certificate', 'expired.crt', { ca: file('ca.crt') }, /expired/],
    ['with a certificate of another CA', 'server.crt', { ca: file('foreign-ca.crt') }, /unable to verify|issuer/],
    ['with a certificate for another address', 'other-address.crt', { ca: file('ca.crt') }, /altnames/i],
    ['with a certificate of an unknown CA, without configured trust', 'server.crt', {}, /unable to verify|issuer/],
  ])('%s', async (_, certificate, trust, text) => {
    const { bmc, log } = await start(certificate, trust);
    expect(await failure(bmc.power(deadline()))).toEqual({ code: 'tls', text: expect.stringMatching(text) });
    expect(log).toEqual([]);
  });
});

test('reports a file that is not a certificate', () => {
  expect(() => fingerprintOfFile(path('server.key'))).toThrow(/server\.key: not a certificate in PEM/);
  expect(fingerprintOfFile(path('server.crt'))).toBe(pinOf('server.crt').replaceAll(':', '').toLowerCase());
});
