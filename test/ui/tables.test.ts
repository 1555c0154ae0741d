import { expect, test } from 'vitest';
import { views } from '../../src/ui/routes.ts';
import { cpuTitle } from '../../src/ui/tables/servers.tsx';
import { computeVerdict } from '../../src/verdict/incidents/verdict.ts';
import { inputOf } from '../checks/judging.ts';
import { host } from '../sources/node/hosts.ts';
import { createRecords, linksOf, renderAt, rowsOf, textOf } from './render.ts';

const instance = (name: string, more: object = {}) => ({
  ...{ project: 'p', name, kind: 'container', member: 'a', state: 'running', lastPowerRunning: true },
  ...{ nics: [], pools: [], ...more },
});
const clusterOf = (instances: readonly object[], member = 'a', more: object = {}) => ({
  lxd: [
    {
      target: 'cluster',
      facts: { members: [{ name: member, url: '', status: 'online', roles: [] }], maintenance: [], ...more },
    },
    { target: 'instances', facts: { instances } },
  ],
});

const nics = [
  { device: 'eth0', hwaddr: '00:16:3E:AA:BB:CC', addresses: ['10.0.0.7'], externalRoutes: ['203.0.113.80/30'] },
];
const many = clusterOf([
  ...Array.from({ length: 120 }, (_, i) => instance(`web${i + 1}`)),
  instance('db', { project: 'q', nics }),
  instance('zombie', { state: 'stopped', autostart: true }),
]);
const names = (query: string) => rowsOf(renderAt(`/instances?${query}`, many), 'Instances').map(([name]) => name);

test.each([
  ['', ['zombie p', 'db q']],
  ['sort=name', ['db q', 'web1 p', 'web2 p']],
  ['sort=-name', ['zombie p', 'web120 p']],
  ['sort=name&page=3', ['web100 p']],
  ['sort=name&page=99', ['web100 p']],
  ['sort=name&page=-1', ['db q']],
  ['sort=nonsense&page=x', ['zombie p']],
  ['sort=-address', ['db q']],
])('the instances with "%s" start with %j', (query, first) => {
  expect(names(query).slice(0, first.length)).toEqual(first);
});

test.each([
  'q=DB',
  'q=q/d',
  'q=10.0.0.7',
  'q=3e:aa',
  'q=203.0.113.80/30',
  'q=203.0.113.81',
  'project=q',
  'q=b+q&server=a',
])('%s finds one instance', (query) => {
  expect(names(query)).toEqual(['db q']);
});

test('the links of a table keep its filter', () => {
  const links = linksOf(renderAt('/instances?q=web&sort=name&page=2', many));
  expect(links).toEqual(expect.arrayContaining(['./instances?q=web&sort=name&page=3', './instances?q=web&sort=-name']));
});

test('a column without any value, or with the only server, is left out', () => {
  expect(rowsOf(renderAt('/instances', clusterOf([instance('web')])), 'Instances')).toEqual([['web p', 'running']]);
});

test('the rack draws some of many instances, and among them the faulty and the selected one', () => {
  const text = textOf(renderAt('/rack?part=instance.p.web119', many));
  expect(text).toMatch(/Instance p\/web119 .* instances: 122 web119 zombie .* 98 more/);
});

test('an accepted dead backend does not look healthy', () => {
  const servers = [{ backend: 'www', name: 'w1', address: '', isUp: false }];
  const observed = {
    haproxy: [{ facts: { service: { project: '', name: 'lb', member: '' }, answers: true, servers } }],
  };
  const keys = computeVerdict(inputOf(observed)).parts.flatMap(({ findings }) => findings);
  const verdict = computeVerdict(
    inputOf(observed),
    undefined,
    new Map(keys.map((one) => [one.key, { ...one, untilMs: 1 }])),
  );
  expect(verdict.state).toBe('ok');
  expect(renderAt('/services', observed, { verdict })).toContain('<span class="state accepted">down</span>');
  expect(renderAt('/rack', observed, { verdict })).toContain('class="item backend accepted"');
});

test('an outage of one second has a visible width, and is drawn over its neighbours', () => {
  const records = createRecords();
  const spans = [
    { state: 'ok', fromMs: 0 },
    { state: 'broken', fromMs: 1_000_000 },
    { state: 'ok', fromMs: 1_001_000 },
  ] as const;
  records.history.restore({ atMs: 80_000_000, entries: [], spans: { cluster: spans } });
  const [bar] =
    /<svg class="bar".*?<\/svg>/.exec(renderAt('/history', clusterOf([]), { records, input: { nowMs: 80_000_000 } })) ??
    [];
  expect(bar).toMatch(/<rect class="broken" x="[\d.]+%" width="0.50%".*Broken for 1 s[^<]*<\/title><\/rect><\/svg>$/);
});

test.each(['"><img src=x onerror=alert(1)>', 'javascript:alert(1)//', '../?a#b%', 'half \ud83d', '__proto__'])(
  'the name %j stays text on every page',
  (name) => {
    const family = { nat: false, routes: [] };
    const network = { project: name, name, kind: name, ipv4: family, ipv6: family, forwards: [], loadBalancers: [] };
    const nic = { device: name, network: name, addresses: [name], externalRoutes: [] };
    const own = instance(name, {
      project: name,
      member: name,
      state: 'stopped',
      autostart: true,
      nics: [nic],
      pools: [name],
    });
    const observed = {
      ...clusterOf([own], name, { pools: [{ name, driver: name, shared: true }], networks: [network] }),
      ceph: [
        { facts: { osds: [{ id: name, member: name, deviceClass: name, up: false, in: true }], pools: [{ name }] } },
      ],
      frr: [{ target: name, facts: { version: name } }],
      switch: [{ target: name, facts: { ports: [{ ifName: name, ifAlias: name, isUp: true, isEnabled: true }] } }],
    };
    const encoded = encodeURIComponent(Buffer.from(name).toString());
    for (const route of Object.keys(views)) {
      const html = renderAt(
        `${route.replace(':alert', 'CephOsdDown').replaceAll(/:\w+/g, encoded)}?q=${encoded}&part=${encoded}`.replace(
          /^\/\?.*/,
          '/',
        ),
        observed,
      );
      expect(html, route).not.toContain('<img');
      for (const link of linksOf(html)) expect(link, route).toMatch(/^(\.\/|(\.\.\/)+)([a-z][^\s<>"]*|\?.*)?$/);
      if (!name.includes('\ud83d')) expect(textOf(html), route).not.toContain(`${name} was not found`);
    }
  },
);

test('the search finds an external route', () => {
  expect(textOf(renderAt('/search?q=203.0.113.80', many))).toContain('q/db instance 203.0.113.80/30');
});

test('a CephFS pool links to the Ceph pools of its file system', () => {
  const cluster = clusterOf([], 'a', { pools: [{ name: 'shared', driver: 'cephfs', shared: true, filesystem: 'fs' }] });
  const pools = Object.entries({ data: 'fs', meta: 'fs', other: 'fs2' }).map(([name, filesystem]) => ({
    name,
    filesystem,
  }));
  const links = linksOf(renderAt('/pools/shared', { ...cluster, ceph: [{ facts: { pools } }] }));
  expect(links.flatMap((link) => link.split('ceph-pools/')[1] ?? [])).toEqual(['data', 'meta']);
});

test.each([
  [{}, 'Instance CPU'],
  [host(), 'CPU'],
])('the CPU time of a server with %j is called %s', (more, title) => {
  const { facts } = inputOf({ lxd: [{ target: 'a', facts: more }] });
  expect(cpuTitle({ facts }, ['a'])).toBe(title);
});
