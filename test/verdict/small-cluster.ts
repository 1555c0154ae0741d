import type { ObservedCluster } from '../insights/targets.ts';

export const instance = (name: string, member: string, more: object = {}) => ({
  ...{ project: 'p', name, uuid: name, kind: 'container', member, state: 'running', lastPowerRunning: true },
  ...{ nics: [], pools: [], ...more },
});

/** The members a, b and c. */
export const lxd = (facts: object = {}, statuses: Readonly<Record<string, string>> = {}): ObservedCluster => ({
  lxd: [
    {
      target: 'cluster',
      facts: {
        members: ['a', 'b', 'c'].map((name) => ({ name, url: '', status: statuses[name] ?? 'online', roles: [] })),
        ...{ maintenance: [], instances: [], healingAfterSeconds: 0, ...facts },
      },
    },
  ],
});

/** Two OSDs on each member: 0 and 1 on a, 2 and 3 on b, 4 and 5 on c. */
export function ceph(
  down: readonly number[] = [],
  checks: readonly (string | object)[] = [],
  more: { health?: object; [fact: string]: unknown } = {},
): ObservedCluster {
  const osds = [0, 1, 2, 3, 4, 5].map((id) => ({
    id: String(id),
    member: 'aabbcc'[id],
    up: !down.includes(id),
    in: true,
    deviceClass: 'ssd',
  }));
  const health = {
    status: checks.length > 0 ? 'warn' : 'ok',
    checks: checks.map((check) => ({ level: 'warn', ...(typeof check === 'string' ? { name: check } : check) })),
    ...{ flags: [], ...more.health },
  };
  return { ceph: [{ facts: { staleReasons: [], osds, pools: [], ...more, health } }] };
}

export const provider = (more: object = {}) => ({
  ...{
    vrf: 'default',
    name: '192.0.2.1',
    role: 'transit',
    established: true,
    families: { ipv4: true },
    otherFamilies: {},
  },
  ...{ withRoutes: { received: ['ipv4'], advertised: ['ipv4'] }, ...more },
});

export const router = (target: string, peer: object = {}, more: object = {}) => ({
  target,
  facts: { peers: [provider(peer)], ...more },
});
