import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ServerInfo } from '../../../src/protocols/lxd/api.ts';
import { describeAccess, getsAllEvents, readRights } from '../../../src/protocols/lxd/rights.ts';
import { parseScriptlet, renderScriptlet, type ScriptletEntry } from '../../../src/protocols/lxd/scriptlet.ts';
import { createIdentity } from '../../../src/self-signed.ts';
import { oldRecipe } from '../../cli/init/old-recipe.ts';

const { certificate, fingerprint } = await createIdentity({ commonName: 'rackwatch', usage: 'client' });
const recipe = oldRecipe(fingerprint);
const entry: ScriptletEntry = { name: 'rackwatch-1', fingerprint, read: ['can_view'], exec: ['instance:infra/frr1'] };
const scriptlet = renderScriptlet([{ ...entry, fingerprint: 'abc', exec: [] }, entry]);

const incus6 = ['authorization_scriptlet'];
const incus7 = [...incus6, 'authorization_client_routing'];

/** @param answer the entry of the certificate, or LXD's identity */
async function rightsOf(extensions: readonly string[], config: object, answer: object | undefined, overrides = {}) {
  const info = {
    api_extensions: extensions,
    auth_user_name: fingerprint,
    auth_user_method: 'tls',
    config: { 'core.https_address': ':8443', 'authorization.scriptlet': recipe, ...config },
    environment: { server: 'incus' },
    ...overrides,
  } as unknown as ServerInfo;
  const client = { clientCertificate: certificate, usesSocket: false };
  return readRights(async <T>() => answer as T, client, info);
}

const scopeOf = async (...args: Parameters<typeof rightsOf>) => (await rightsOf(...args)).scope;

test('any names survive in the scriptlet of init', () =>
  fc.assert(
    fc.asyncProperty(fc.array(fc.string({ unit: 'binary' })), async (exec) => {
      const text = renderScriptlet([{ ...entry, exec }]);
      expect([parseScriptlet(text), text.split('\n').length]).toEqual([[{ ...entry, exec }], 12]);
    }),
  ));

test.each([
  [['can_view'], false],
  [['can_view', 'can_view_events'], true],
] as const)('an entry with %j gets events: %s', async (read, getsEvents) => {
  const config = { 'authorization.scriptlet': renderScriptlet([{ ...entry, read: [...read] }]) };
  const rights = await rightsOf(incus7, { ...config, 'authorization.client.tls': 'scriptlet' }, { restricted: false });
  expect(describeAccess(rights)).toMatch(/^can only read .*, and run programs in infra\/frr1$/);
  expect(getsAllEvents(rights)).toBe(getsEvents);
});

test.each([
  [{}, false, 'full'],
  [{ tls: 'scriptlet' }, false, 'read-only'],
  [{ default: 'scriptlet' }, false, 'read-only'],
  [{ default: 'scriptlet', tls: 'allow' }, false, 'full'],
  [{ 'tls-restricted': 'scriptlet' }, false, 'full'],
  [{ tls: 'openfga' }, false, 'unknown'],
  [{ tls: 'scriptlet' }, true, 'projects'],
  [{ 'tls-restricted': 'scriptlet' }, true, 'read-only'],
  [{ tls: 'scriptlet' }, undefined, 'unknown'],
])('with the routes %j and restricted=%s, the scope is %s', async (routes, restricted, scope) => {
  const keys = Object.entries(routes).map(([client, driver]) => [`authorization.client.${client}`, driver]);
  expect(await scopeOf(incus7, Object.fromEntries(keys), { restricted })).toBe(scope);
});

test.each([
  ['the text of init', scriptlet, 'read-only'],
  ["only a replica's key", scriptlet.replace(fingerprint, 'def'), 'full'],
  ['an edited entry', scriptlet.replaceAll('"can_view"', '"can_edit"'), 'unknown'],
  ['edited code', scriptlet.replace(' and object in key["exec"]', ''), 'unknown'],
  ['the text of the older manual', recipe, 'read-only'],
  [
    'other quotes, line ends and a comment',
    `# ours\n${recipe}\n`.replaceAll("'", '"').replaceAll('\n', '\r\n'),
    'read-only',
  ],
  ['two certificates', recipe.replace(/!= ('\w+')/, "not in ['abc', $1]"), 'read-only'],
  ['the placeholder', recipe.replace(fingerprint, 'FINGERPRINT'), 'full'],
  ['a short fingerprint', recipe.replace(fingerprint, fingerprint.slice(0, 12)), 'full'],
  ['capital digits', recipe.replace(fingerprint, fingerprint.toUpperCase()), 'full'],
  ['the opposite condition', recipe.replace('!=', '=='), 'unknown'],
  ['another entitlement', recipe.replace("'can_view',", "'can_exec',"), 'unknown'],
  ['more code at the end', `${recipe} or True`, 'unknown'],
  ['more code at the start', recipe.replace('\n', '\n  return True\n'), 'unknown'],
])('a scriptlet with %s', async (_, scriptlet, scope) => {
  expect(await scopeOf(incus6, { 'authorization.scriptlet': scriptlet }, { restricted: false })).toBe(scope);
});

test.each([
  ['the settings are hidden', {}, { config: {} }, 'unknown'],
  ['OpenFGA is configured too', { 'openfga.api.url': 'https://fga.example.net' }, {}, 'unknown'],
  ['the client logs in with a token', {}, { auth_user_method: 'oidc' }, 'unknown'],
  ['the server sees another certificate', {}, { auth_user_name: 'abc' }, 'full'],
])('the scriptlet proves nothing if %s', async (_, config, overrides, scope) => {
  expect(await scopeOf(incus6, config, { restricted: false }, overrides)).toBe(scope);
});

test.each([
  [['viewer', 'can_view_metrics'], 'read-only'],
  [['viewer', 'can_exec'], 'permissions'],
  [['viewer', 'admin'], 'full'],
  [undefined, 'unknown'],
])('an LXD identity with %j has the scope %s', async (entitlements, scope) => {
  const permissions = entitlements?.map((entitlement) => ({ entitlement, url: '/1.0' }));
  const identity = { fine_grained: true, effective_permissions: permissions };
  expect(await scopeOf(['access_management_tls'], {}, identity)).toBe(scope);
});

test('the identity that init has created on LXD 5.21.7 reads, gets events, and runs programs in its instances', async () => {
  const recording = readFileSync(new URL('../../fixtures/lxd-5.21.7/current-identity.json', import.meta.url), 'utf8');
  const rights = await rightsOf(['access_management_tls'], {}, JSON.parse(recording));
  expect(describeAccess(rights)).toBe('can only read (viewer on /1.0), and run programs in web/w1, web/w2, web/w3');
  expect(getsAllEvents(rights)).toBe(true);
});
