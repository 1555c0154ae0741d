import { expect, test } from 'vitest';
import { memberLosses } from './losses.ts';

interface Host {
  readonly status?: string;
  readonly up?: boolean;
  readonly used?: number;
  readonly isRead?: boolean;
}

let instances = 0;
const instance = (member: string, memoryUsedBytes?: number, more: object = {}) => ({
  memoryUsedBytes,
  facts: {
    ...{
      project: 'p',
      name: `i${instances++}`,
      kind: 'container',
      member,
      state: 'running',
      nics: [],
      pools: ['remote'],
    },
    ...more,
  },
});
type Instance = ReturnType<typeof instance>;
/** By default, none of the used memory is page cache. */
const takeAll = ({ facts: { name, project }, memoryUsedBytes: bytes }: Instance) =>
  bytes === undefined ? [] : [{ project, name, bytes }];
const pools = [
  { name: 'remote', driver: 'ceph', shared: true },
  { name: 'local', driver: 'dir', shared: false },
];

/** Members of 100 bytes each. */
function lxd(
  hosts: Readonly<Record<string, Host>>,
  instances: readonly Instance[],
  memoryWithoutCache: readonly object[] = instances.flatMap(takeAll),
) {
  const members = Object.entries(hosts).map(([name, { status = 'online' }]) => ({ name, url: '', status, roles: [] }));
  const hostTargets = Object.entries(hosts).map(([target, { isRead = true, up = true, used = 60 }]) => {
    const host = { member: target, cpus: 1, memoryTotalBytes: 100, memoryUsedBytes: used };
    return { target, up, facts: isRead ? { host, memoryWithoutCache } : {} };
  });
  const shared = { target: 'cluster', facts: { clustered: false, members, pools } };
  const listed = {
    instances: instances.map((instance) => instance.facts),
    memoryUsedBytes: instances.map((instance) => instance.memoryUsedBytes),
  };
  return { lxd: [shared, { target: 'instances', facts: listed }, ...hostTargets] };
}

const three = { a: {}, b: {}, c: {} };

test.each([
  ['its instances move', [instance('a', 30), instance('a', 20)], [1, 30, 0.15]],
  ['the memory is just sufficient', [instance('a', 40), instance('a', 40)], [1, 0, 0]],
  ['all instances together are too large', [instance('a', 40), instance('a', 40), instance('a', 1)], [0, -1, -0.005]],
  ['one instance is too large for any other member', [instance('a', 41)], [0, -1, -0.005]],
  ['the limit of a container is its maximum', [instance('a', 50, { memoryLimitBytes: 30 })], [1, 50, 0.25]],
  ['a container with a limit but unknown usage', [instance('a', undefined, { memoryLimitBytes: 30 })], [1, 50, 0.25]],
  [
    'a virtual machine uses its limit',
    [instance('a', 10, { kind: 'virtual-machine', memoryLimitBytes: 30 })],
    [1, 50, 0.25],
  ],
  ['a virtual machine without a limit', [instance('a', 30, { kind: 'virtual-machine' })], [1, 50, 0.25]],
  ['frozen instances keep their memory', [instance('a', 30, { state: 'frozen' })], [1, 50, 0.25]],
  ['stopped instances do not count', [instance('a', 30, { state: 'stopped' })], [1, 80, 0.4]],
  ['instances on a local pool do not count', [instance('a', 30, { pools: ['remote', 'local'] })], [1, 80, 0.4]],
  ['instances with a device of the host do not count', [instance('a', 30, { hasLocalDevice: true })], [1, 80, 0.4]],
  ['instances that stop with the member do not count', [instance('a', 30, { evacuate: 'stop' })], [1, 80, 0.4]],
  [
    'a device of the host does not exclude an instance that is migrated',
    [instance('a', 30, { hasLocalDevice: true, evacuate: 'refresh-migrate' })],
    [1, 50, 0.25],
  ],
  ['migrated instances count', [instance('a', 30, { evacuate: 'live-migrate' })], [1, 50, 0.25]],
])('memory: %s', (_name, instances, line) => {
  expect(memberLosses(lxd(three, instances))).toEqual({
    'a memory': line,
    'b memory': [1, 80, 0.4],
    'c memory': [1, 80, 0.4],
  });
});

test.each([
  [
    'in maintenance accepts nothing',
    { a: {}, b: { status: 'evacuated' }, c: {} },
    { a: [1, 10, 0.1], b: [1, 80, 0.4], c: [1, 40, 0.4] },
  ],
  [
    'that is blocked accepts nothing',
    { a: {}, b: { status: 'blocked' }, c: {} },
    { a: [1, 10, 0.1], b: [1, 80, 0.4], c: [1, 40, 0.4] },
  ],
  [
    'that is absent accepts nothing, and has no sample',
    { a: {}, b: { up: false }, c: {} },
    { a: [1, 10, 0.1], c: [1, 40, 0.4] },
  ],
  [
    'that is overcommitted has no free memory',
    { a: {}, b: { used: 110 }, c: {} },
    { a: [1, 10, 0.05], b: [1, 80, 0.4], c: [1, 40, 0.2] },
  ],
])('memory: a member %s', (_name, hosts, expected) => {
  const lines = Object.fromEntries(Object.entries(expected).map(([member, line]) => [`${member} memory`, line]));
  expect(memberLosses(lxd(hosts, [instance('a', 30)]))).toEqual(lines);
});

test('memory: the last member has no other one', () => {
  const hosts = { a: {}, b: { up: false } };
  expect(memberLosses(lxd(hosts, [instance('a', 30)]))).toEqual({ 'a memory': [0, -30] });
  expect(memberLosses(lxd(hosts, []))).toEqual({ 'a memory': [1, 0] });
});

test('memory: with restricted access to instances, only a negative result is certain', () => {
  const partial = { target: 'other', facts: { isRestricted: true } };
  const lossesWith = (used: number) => memberLosses({ lxd: [...lxd(three, [instance('a', used)]).lxd, partial] });
  expect(lossesWith(30)).toEqual({});
  expect(Object.keys(lossesWith(90))).toEqual(['a memory']);
});

test('memory: a member with an instance of unknown size has no values', () => {
  const instances = [instance('a', 30), instance('a'), instance('a', 30)];
  expect(memberLosses(lxd(three, instances))).toEqual({ 'b memory': [1, 80, 0.4], 'c memory': [1, 80, 0.4] });
});

const without = (part: string) => {
  const observed = lxd(three, []);
  const strip = ({ facts, ...rest }: { facts: object }) => ({
    ...rest,
    facts: Object.fromEntries(Object.entries(facts).filter(([name]) => name !== part)),
  });
  return { lxd: observed.lxd.map(strip) };
};

test.each([
  ['instances', without('instances')],
  ['pools', without('pools')],
  ['members', without('members')],
  ['the memory of a possible destination', lxd({ a: {}, b: { isRead: false } }, [])],
  ['other members', lxd({ a: {} }, [])],
])('memory: no values without %s', (_name, observed) => {
  expect(memberLosses(observed)).toEqual({});
});

test('memory: the page cache of a container does not move, and a virtual machine includes its own', () => {
  const losses = (kind: string) =>
    memberLosses(
      lxd(
        three,
        [instance('a', 52, { kind, name: 'i', memoryLimitBytes: 52 })],
        [{ project: 'p', name: 'i', bytes: 12 }],
      ),
    );
  expect(losses('container')['a memory']).toEqual([1, 68, 0.34]);
  expect(losses('virtual-machine')['a memory']).toEqual([0, -12, -0.06]);
});

test('memory: with an unknown page cache, only a positive result is reported', () => {
  expect(memberLosses(lxd(three, [instance('a', 30)], []))['a memory']).toEqual([1, 50, 0.25]);
  expect(memberLosses(lxd(three, [instance('a', 52)], []))['a memory']).toBeUndefined();
});

test('memory: an instance without a possible destination is not survived, whatever memory is free', () => {
  const observed = lxd(three, [instance('a', 10, { architecture: 'aarch64' }), instance('b', 10)]);
  const [cluster] = observed.lxd as unknown as [{ facts: { members: { name: string; architecture?: string }[] } }];
  for (const member of cluster.facts.members) member.architecture = member.name === 'a' ? 'aarch64' : 'x86_64';
  expect(memberLosses(observed)).toEqual({
    'a memory': [0, -10, -0.05],
    'b memory': [1, 70, 0.35],
    'c memory': [1, 80, 0.4],
  });
});

test('memory: only possible destinations of an instance count', () => {
  const observed = lxd({ a: {}, b: { used: 95 }, c: { used: 0 } }, [instance('a', 10, { clusterGroup: 'gpu' })]);
  const [cluster] = observed.lxd as unknown as [{ facts: { members: { name: string; groups?: string[] }[] } }];
  for (const member of cluster.facts.members) member.groups = member.name === 'c' ? [] : ['gpu'];
  expect(memberLosses(observed)['a memory']).toEqual([0, -5, -5 / 200]);
});

test('hosts that do not report their used memory can prove a shortage, but no fit', () => {
  const withoutUsage = (instances: readonly Instance[]) => {
    const targets = lxd({ a: {}, b: {} }, instances).lxd;
    const hosts = ['a', 'b'].map((member) => {
      const memoryWithoutCache = instances.filter(({ facts }) => facts.member === member).flatMap(takeAll);
      return { target: member, facts: { host: { member, cpus: 1, memoryTotalBytes: 100 }, memoryWithoutCache } };
    });
    return memberLosses({ lxd: [...targets.slice(0, 2), ...hosts] });
  };
  expect(withoutUsage([instance('a', 40), instance('b', 50)])).toEqual({});
  expect(withoutUsage([instance('a', 60), instance('b', 50)])).toMatchObject({ 'a memory': [0, -10, -0.1] });
});
