import { expect, test } from 'vitest';
import type { ServerInfo } from '../../../src/protocols/lxd/api.ts';
import { ROUTING_COMMAND, scriptletCommand } from '../../../src/protocols/lxd/authorization.ts';
import { readRights } from '../../../src/protocols/lxd/rights.ts';
import { createIdentity } from '../../../src/self-signed.ts';
import { commandsInManual } from '../../support/labs/read-only.ts';

const { certificate, fingerprint } = await createIdentity({ commonName: 'rackwatch', usage: 'client' });
const recipe = commandsInManual('Read-only access on Incus').split('"')[1]?.replace('FINGERPRINT', fingerprint) ?? '';

const incus6 = ['authorization_scriptlet'];
const incus7 = [...incus6, 'authorization_client_routing'];

/** @param answer the entry of the certificate, or LXD's identity */
async function scopeOf(extensions: readonly string[], config: object, answer: object | undefined, overrides = {}) {
  const info = {
    api_extensions: extensions,
    auth_user_name: fingerprint,
    auth_user_method: 'tls',
    config: { 'core.https_address': ':8443', 'authorization.scriptlet': recipe, ...config },
    environment: { server: 'incus' },
    ...overrides,
  } as unknown as ServerInfo;
  const client = { clientCertificate: certificate, usesSocket: false };
  return (await readRights(async <T>() => answer as T, client, info)).scope;
}

test('init prints the commands of the manual', () => {
  expect(commandsInManual('Read-only access on Incus')).toContain(scriptletCommand('FINGERPRINT').join('\n'));
  expect(commandsInManual('Read-only access on Incus')).toContain(ROUTING_COMMAND);
});

test.each([
  [{}, false, 'unrouted'],
  [{ tls: 'scriptlet' }, false, 'read-only'],
  [{ default: 'scriptlet' }, false, 'read-only'],
  [{ default: 'scriptlet', tls: 'allow' }, false, 'unrouted'],
  [{ 'tls-restricted': 'scriptlet' }, false, 'unrouted'],
  [{ tls: 'openfga' }, false, 'unknown'],
  [{ tls: 'scriptlet' }, true, 'projects'],
  [{ 'tls-restricted': 'scriptlet' }, true, 'read-only'],
  [{ tls: 'scriptlet' }, undefined, 'unknown'],
])('with the routes %j and restricted=%s, the scope is %s', async (routes, restricted, scope) => {
  const keys = Object.entries(routes).map(([client, driver]) => [`authorization.client.${client}`, driver]);
  expect(await scopeOf(incus7, Object.fromEntries(keys), { restricted })).toBe(scope);
});

test.each([
  ['the text of the manual', recipe, 'read-only'],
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
  [undefined, 'unknown'],
])('an LXD identity with %j has the scope %s', async (entitlements, scope) => {
  const permissions = entitlements?.map((entitlement) => ({ entitlement, url: '/1.0' }));
  const identity = { fine_grained: true, effective_permissions: permissions };
  expect(await scopeOf(['access_management_tls'], {}, identity)).toBe(scope);
});
