import { describeError } from '../../../engine/errors.ts';
import type { ServerInfo } from '../../../protocols/lxd/api.ts';
import { driverFor, ROUTING_EXTENSION, scriptletOf } from '../../../protocols/lxd/authorization.ts';
import {
  eventEntitlements,
  keyNameOf,
  parseOldRecipe,
  parseScriptlet,
  readEntitlements,
  renderScriptlet,
  type ScriptletEntry,
} from '../../../protocols/lxd/scriptlet.ts';
import { canReadConfig } from '../../../protocols/lxd/trust.ts';
import type { Identity } from '../../../protocols/tls/identity.ts';
import { type Client, fingerprintOf, get, ignore, readInfo, send, trustKey } from './client.ts';

/** The first extension of the releases that keep secrets out of events and operations. */
export const SAFE_EVENTS_EXTENSION = 'authorization_scriptlet_request';

const MAX_ATTEMPTS = 5;

/**
 * The entries of a scriptlet that `init` may replace.
 * @param ownKey fingerprint of the configured key. An older `init` has printed a scriptlet for it
 */
function listEntries(info: ServerInfo, ownKey?: string): readonly ScriptletEntry[] | undefined {
  const text = scriptletOf(info);
  if (text === '') return [];
  const old = parseOldRecipe(text);
  return old?.every(({ fingerprint }) => fingerprint === ownKey) ? old : parseScriptlet(text);
}

/** Why a scriptlet of `init` would change the permissions of others, on a server with `ROUTING_EXTENSION`. */
export function findScriptletObstacle(info: ServerInfo, ownKey?: string): string | undefined {
  if (!canReadConfig(info)) return 'the server does not show its authorization settings';
  if (!listEntries(info, ownKey)) return 'the server has an authorization scriptlet that init has not written';
  const driver = driverFor('tls', info);
  if (driver !== 'allow' && driver !== 'scriptlet') return `the server authorizes certificates with ${driver}`;
  const [route] =
    Object.entries(info.config ?? {}).find(
      ([key, value]) => key.startsWith('authorization.client.') && value === 'scriptlet',
    ) ?? [];
  return route && scriptletOf(info) === '' ? `${route} selects a scriptlet that does not exist yet` : undefined;
}

/** Limits the key first and then trusts it, so that it never has full access. @param execIn as `PROJECT/NAME` */
export async function addToIncus(admin: Client, key: Identity, execIn: readonly string[], ownKey?: string) {
  const fingerprint = fingerprintOf(key);
  const name = keyNameOf(fingerprint);
  const adminKey = admin.identity && fingerprintOf(admin.identity);
  await changeSettings(admin, (info) => {
    const obstacle = findScriptletObstacle(info, ownKey);
    if (obstacle) throw new Error(obstacle);
    const getsEvents = info.api_extensions.includes(SAFE_EVENTS_EXTENSION);
    const read = [...readEntitlements, ...(getsEvents ? eventEntitlements : [])];
    const entry = { name, fingerprint, read, exec: execIn.map((instance) => `instance:${instance}`) };
    // An entry that Incus has ignored so far would lock init out.
    const others = listEntries(info, ownKey)?.filter((other) => other.fingerprint !== adminKey) ?? [];
    return { 'authorization.scriptlet': renderScriptlet([...others, entry]), 'authorization.client.tls': 'scriptlet' };
  });
  await trustKey(admin, key);
}

/**
 * Removes the certificate before its limit, and also one that the key has renewed. An empty scriptlet stays, because
 * unsetting it can hang the server.
 */
export async function removeFromIncus(client: Client, fingerprint: string): Promise<void> {
  const info = await readInfo(client);
  const trusted = await get<{ fingerprint: string; name: string }[]>(client, '/1.0/certificates?recursion=1');
  const renewed = trusted.filter(({ name }) => name === keyNameOf(fingerprint)).map((other) => other.fingerprint);
  for (const id of new Set([...renewed, fingerprint]))
    await send(client, { method: 'DELETE', path: `/1.0/certificates/${id}` }).catch(ignore('not_found'));
  const without = (settings: ServerInfo) => {
    const entries = parseScriptlet(scriptletOf(settings)) ?? [];
    const others = entries.filter((entry) => entry.fingerprint !== fingerprint);
    return others.length < entries.length ? { 'authorization.scriptlet': renderScriptlet(others) } : undefined;
  };
  if (info.api_extensions.includes(ROUTING_EXTENSION) && without(info)) await changeSettings(client, without);
}

/** Starts again if somebody else, such as the `init` of a replica, has changed a setting since it was read. */
async function changeSettings(admin: Client, change: (info: ServerInfo) => object | undefined): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    const { etag, metadata } = await send(admin, { method: 'GET', path: '/1.0' });
    const config = change(metadata as ServerInfo);
    try {
      if (config) await send(admin, { method: 'PATCH', path: '/1.0', body: { config }, ifMatch: etag });
      return;
    } catch (error) {
      if (attempt === MAX_ATTEMPTS || !/answered 412/.test(describeError(error))) throw error;
    }
  }
}
