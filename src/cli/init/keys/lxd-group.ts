import { keyNameOf } from '../../../protocols/lxd/scriptlet.ts';
import type { Identity } from '../../../protocols/tls/identity.ts';
import { type Client, fingerprintOf, ignore, pathOfInstance, send } from './client.ts';

/** Trusts the key as the only member of a new group. @param execIn as `PROJECT/NAME` */
export async function addToLxd(admin: Client, key: Identity, execIn: readonly string[]): Promise<void> {
  const name = keyNameOf(fingerprintOf(key));
  const permissions = [
    { entity_type: 'server', url: '/1.0', entitlement: 'viewer' },
    ...execIn.map((instance) => ({ entity_type: 'instance', url: pathOfInstance(instance), entitlement: 'can_exec' })),
  ];
  const group = { name, description: 'Created by rackwatch init, and deleted with its key', permissions };
  await send(admin, { method: 'POST', path: '/1.0/auth/groups', body: group });
  const identity = { name, certificate: key.certificate, groups: [name] };
  await send(admin, { method: 'POST', path: '/1.0/auth/identities/tls', body: identity });
}

/** Each path only knows one kind of key. A key that has removed itself gets 403 for the remaining ones. */
export async function removeFromLxd(client: Client, fingerprint: string): Promise<void> {
  const paths = [
    `/1.0/auth/groups/${keyNameOf(fingerprint)}`,
    `/1.0/certificates/${fingerprint}`,
    `/1.0/auth/identities/tls/${fingerprint}`,
  ];
  for (const path of paths)
    await send(client, { method: 'DELETE', path }).catch(ignore('not_found', 'forbidden', 'unsupported'));
}
