import { expect, test } from 'vitest';
import { cables } from '../../src/insights/cables.ts';
import { survival } from '../../src/insights/survival.ts';
import { findingsOf } from '../checks/judging.ts';
import { ledgerOf } from '../model/redundancy/services/ledger.ts';
import { type ObservedCluster, type ObservedTarget, valuesOf } from './targets.ts';

const members = ['abydos', 'langara'];
const hwaddrOf = (member: string, port: number) => `0c:c4:7a:00:0${members.indexOf(member)}:0${port}`;

/** Two bonded ports to the switch with a VLAN, and one directly to the other member. */
function ownTarget(member: string, down: readonly string[] = []): ObservedTarget {
  const port = (number: number) => {
    const device = `eno${number}`;
    return { device, up: !down.includes(`${member} ${device}`), hwaddr: hwaddrOf(member, number) };
  };
  const link = (device: string, role: string, ports: readonly object[], bond = {}) => ({
    member,
    device,
    role,
    ports,
    up: true,
    ...bond,
  });
  const legs = [port(1), port(2)];
  const links = [
    link('bond0', '', legs, { bondLegs: 2, bondLegsUp: legs.filter(({ up }) => up).length }),
    link('bond0.50', 'wan', legs),
    link('eno3', 'mesh', [port(3)]),
  ];
  return { target: member, facts: { links } };
}

const lxd = (...down: string[]): readonly ObservedTarget[] => [
  { target: 'cluster', facts: { members: members.map((name) => ({ name, url: '', status: 'online', roles: [] })) } },
  ...members.map((member) => ownTarget(member, down)),
];

interface Port {
  readonly alias?: string;
  readonly neighbor?: readonly [name: string, port: string, ...hwaddrs: string[]];
  readonly bundle?: string;
  readonly isUp?: boolean;
  readonly role?: string;
}

function sw(ports: Readonly<Record<string, Port>>, name = 'sw01'): ObservedTarget {
  const all = Object.entries(ports);
  const facts = {
    ports: all.map(([ifName, { alias = '', isUp = true, role }]) => {
      return { ifName, ifAlias: alias, isEnabled: true, isUp, ...(role ? { role } : {}) };
    }),
    neighbors: all.flatMap(([ifName, { neighbor }]) => {
      const [reported = '', port = '', ...hwaddrs] = neighbor ?? [];
      return neighbor ? [{ ifName, protocol: 'lldp', name: reported, port, hwaddrs }] : [];
    }),
    lagPorts: all.flatMap(([ifName, { bundle }]) => (bundle ? [{ ifName, bundle, isInSync: true }] : [])),
  };
  return { target: name, facts };
}

/** Cables by their port, with their faults. */
function cablesOf(observed: ObservedCluster): Record<string, string> {
  const found: Record<string, string> = {};
  for (const [series, value] of valuesOf(cables, observed)) {
    const label = (name: string) => new RegExp(`[{,]${name}="([^"]*)"`).exec(series)?.[1] ?? '';
    const ifName = label('ifName');
    found[ifName] ??= [label('member'), label('device')].join(' ').trim();
    if (series.startsWith('rackwatch_cable_fault') && value === 1) found[ifName] += ` ${label('fault')}`;
  }
  return found;
}

test.each<[what: string, port: Port, cable: string | undefined]>([
  ['a description', { alias: 'abydos eno1' }, 'abydos eno1'],
  ['a description with other punctuation', { alias: 'to:ABYDOS/eno2 (rack 3)' }, 'abydos eno2'],
  ['a description that only contains the member', { alias: 'abydos' }, 'abydos'],
  ['a BMC', { alias: 'langara bmc', role: 'bmc' }, 'langara bmc'],
  ['a longer name', { alias: 'abydos2 eno1' }, undefined],
  ['nothing', {}, undefined],
  ['a neighbour that is found by its name', { neighbor: ['langara.example.net', 'eno2'] }, 'langara eno2'],
  ['a neighbour that is found by its address', { neighbor: ['x', 'x', hwaddrOf('langara', 1)] }, 'langara eno1'],
  ['a neighbour that is no member', { neighbor: ['core1.example.net', 'xe-0/0/1'] }, undefined],
  ['a neighbour and its description', { alias: 'abydos eno1', neighbor: ['abydos', 'eno1'] }, 'abydos eno1'],
  ['another neighbour', { alias: 'abydos eno1', neighbor: ['langara', 'eno1'] }, 'langara eno1 wrong_port'],
  ['another port', { alias: 'abydos eno1', neighbor: ['abydos', 'eno2'] }, 'abydos eno2 wrong_port'],
  ['a link at one end', { alias: 'abydos eno1', isUp: false }, 'abydos eno1 one_end_down'],
])('%s leads to a member', (_what, port, cable) => {
  expect(cablesOf({ lxd: lxd(), switch: [sw({ Gi1: port })] })['Gi1']).toBe(cable);
});

test('the switch reports a link and the server does not', () => {
  const observed = { lxd: lxd('abydos eno1'), switch: [sw({ Gi1: { alias: 'abydos eno1' } })] };
  expect(cablesOf(observed)).toEqual({ Gi1: 'abydos eno1 one_end_down' });
  expect(valuesOf(cables, observed).get(endOf('member'))).toBe(0);
  expect(valuesOf(cables, observed).get(endOf('switch'))).toBe(1);
});

const endOf = (end: string) =>
  `rackwatch_cable_end_up{switch="sw01",ifName="Gi1",member="abydos",device="eno1",end="${end}"}`;

const bundled = (...bundles: readonly string[]) =>
  sw(
    Object.fromEntries(
      bundles.map((bundle, place) => [
        `Gi${place + 1}`,
        { alias: `${members[Math.floor(place / 2)]} eno${(place % 2) + 1}`, bundle },
      ]),
    ),
  );

test.each([
  [['Po1', 'Po1', 'Po2', 'Po2'], []],
  [
    ['Po1', 'Po3', 'Po2', 'Po2'],
    ['Gi1', 'Gi2'],
  ],
  [
    ['Po1', 'Po1', 'Po1', 'Po1'],
    ['Gi1', 'Gi2', 'Gi3', 'Gi4'],
  ],
  [['Po1', 'Po1', 'Po2', 'Po1'], ['Gi4']],
])('legs in the bundles %j: %j are wrong', (bundles, wrong) => {
  const found = cablesOf({ lxd: lxd(), switch: [bundled(...bundles)] });
  expect(Object.keys(found).filter((port) => found[port]?.includes('wrong_bundle'))).toEqual(wrong);
});

const cabled = bundled('Po1', 'Po1', 'Po2', 'Po2');
const losses = (observed: ObservedCluster) =>
  Object.fromEntries(
    [...valuesOf(survival, observed)]
      .filter(([series]) => series.startsWith('rackwatch_survives_switch_loss'))
      .map(([series, value]) => [series.replaceAll(/^\w+|\w+=|[{}"]/g, ''), value]),
  );

test('a single switch is needed by everything except the mesh', () => {
  const observed = { lxd: lxd(), switch: [cabled] };
  expect(losses(observed)).toEqual({ 'sw01,wan': 0, 'sw01,mesh': 1 });
  expect(ledgerOf(observed)).toMatchObject({ 'switch wan': [1, 1, 1, 0], 'bond_leg sw01 Po1': [2, 2, 1, 1] });
});

test('either of two switches can fail', () => {
  const switchAt = (leg: number, name: string) =>
    sw({ Gi1: { alias: `abydos eno${leg}` }, Gi2: { alias: `langara eno${leg}` } }, name);
  const switches = [switchAt(1, 'sw01'), switchAt(2, 'sw02')];
  expect(losses({ lxd: lxd(), switch: switches })).toMatchObject({ 'sw01,wan': 1, 'sw02,wan': 1 });
  const alone = { lxd: lxd('abydos eno1', 'langara eno1'), switch: switches };
  expect(losses(alone)).toEqual({ 'sw02,wan': 0, 'sw02,mesh': 1 });
  expect(ledgerOf(alone)).toMatchObject({ 'switch wan': [1, 2, 1, 0] });
});

test('members without known cables have no values', () => {
  const observed = { lxd: lxd(), switch: [sw({ Gi1: {} })] };
  expect([...valuesOf(cables, observed)]).toEqual([]);
  expect(losses(observed)).toEqual({});
});

test('the member counts the ports of its bond if only one of its two switches is known', () => {
  const { facts } = sw({ Gi1: { alias: 'abydos eno1' } });
  const lagPorts = [{ ifName: 'Gi1', bundle: 'Po1', isInSync: true, partner: '02:00:00:00:00:01 9' }];
  const ledger = ledgerOf({ lxd: lxd(), switch: [{ target: 'sw01', facts: { ...facts, lagPorts } }] });
  expect(Object.keys(ledger).filter((name) => name.startsWith('bond_leg'))).toEqual([
    'bond_leg abydos bond0',
    'bond_leg langara bond0',
  ]);
});

test('the redundancy ledger contains power supplies and fans of the switch, and the verdict their faults', () => {
  const part = (kind: string, name: string, health: string) => ({ kind, name, health });
  const components = [
    ...[part('supply', 'PS1', 'ok'), part('supply', 'PS2', 'failed'), part('supply', 'RPS', 'absent')],
    ...[part('fan', 'Fan1', 'ok'), part('fan', 'Fan2', 'warning'), part('temperature', 'Sensor1', 'warning')],
  ];
  const ports = { Gi1: { alias: 'WAN core1', role: 'wan', isUp: false }, Gi2: { isUp: false } };
  const swapped = { Gi3: { alias: 'abydos eno1', neighbor: ['langara', 'eno1'] } } as const;
  const { facts } = sw({ ...ports, ...swapped });
  const observed = { lxd: lxd(), switch: [{ target: 'sw01', facts: { ...facts, components } }] };
  expect(ledgerOf(observed)).toMatchObject({ 'psu sw01': [1, 2, 1, 0], 'fan sw01': [2, 2, 1, 1] });
  expect(
    findingsOf(observed)
      .filter(({ check }) => check.startsWith('Switch'))
      .map(({ state, text }) => `${state}: ${text}`),
  ).toEqual([
    'degraded: power supply PS2 of sw01 has failed',
    'degraded: fan Fan2 of sw01 has a warning',
    'degraded: sensor Sensor1 of sw01 is too warm',
    'degraded: port Gi1 of sw01 (WAN core1) has no link',
    'degraded: port Gi3 of sw01 leads to eno1 of langara, but is described as "abydos eno1"',
  ]);
  const oneEndDown = { lxd: lxd(), switch: [sw({ Gi1: { alias: 'abydos eno1', isUp: false } })] };
  expect(findingsOf(oneEndDown).map(({ text }) => text)).toEqual([
    'port Gi1 of sw01 has no link, but eno1 of abydos at its other end has one',
  ]);
});

test('the fault of a link names both ends of its cable', () => {
  const hintOf = (observed: ObservedCluster) =>
    findingsOf(observed).find(({ thing }) => thing === 'link.abydos.bond0')?.hint;
  const port = sw({ 'Gi1/0/1': { alias: 'abydos eno1', isUp: false } });
  expect(hintOf({ lxd: lxd('abydos eno1'), switch: [port] })).toBe(
    'Check the cable from eno1 of abydos to Gi1/0/1 of sw01',
  );
  expect(hintOf({ lxd: lxd('abydos eno1') })).toBe('Check the cable at eno1 of abydos');
  const mesh = members.map((member, n) => {
    const link = { member, device: 'bond0', role: 'mesh', up: false, addresses: [`10.0.0.${n + 1}/30`] };
    return { target: member, facts: { links: [{ ...link, ports: [{ device: `eno${n + 3}`, up: false }] }] } };
  });
  expect(hintOf({ lxd: [...lxd().slice(0, 1), ...mesh] })).toBe(
    'Check the cable from eno3 of abydos to eno4 of langara',
  );
});
