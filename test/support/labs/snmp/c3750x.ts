/** A line of a snmpsim record: `1.3.6.1.2.1.1.5.0|4|sw01`. */
type Line = readonly [oid: string, tag: string, value: string | number];

interface Options {
  /** Number of switches in the stack. */
  readonly members?: number;
  /**
   * CiscoEnvMonState of the second power supply and fan of the first switch: 1 normal, 5 not present, 6 not
   * functioning.
   */
  readonly supply?: number;
  readonly fan?: number;
}

const cisco = '1.3.6.1.4.1.9.9';
const [INTEGER, TEXT, HEX, COUNTER, GAUGE, TICKS, COUNTER64] = ['2', '4', '4x', '65', '66', '67', '70'];

/** Typical value of a busy port after some years. */
export const OCTETS = 9_007_199_254_740_993n;

const stateWords = ['', 'Normal', 'Warning', 'Critical', 'Shutdown', 'NotExist', 'Faulty'];

interface Port {
  readonly index: number;
  readonly name: string;
  readonly alias: string;
  readonly isUp: boolean;
}

const aliases = ['lxd1 eth0', 'lxd1 eth1', 'lxd2 eth0', 'lxd2 eth1', 'lxd3 eth0', 'lxd3 eth1', 'lxd1 bmc', 'lxd2 bmc'];

/** 24 ports and two uplinks per switch, numbered as in IOS. The first six form three bonds. */
const portsOf = (members: number): readonly Port[] =>
  Array.from({ length: members }, (_, position) => [
    ...Array.from({ length: 24 }, (__, i) => {
      const alias = position === 0 ? (aliases[i] ?? '') : '';
      return { index: 10_101 + 500 * position + i, name: `Gi${position + 1}/0/${i + 1}`, alias, isUp: alias !== '' };
    }),
    ...[1, 2].map((i) => ({
      index: 10_200 + 500 * position + i,
      name: `Te${position + 1}/1/${i}`,
      alias: '',
      isUp: false,
    })),
  ]).flat();

const bundles: readonly Port[] = [1, 2, 3].map((i) => ({
  index: 5000 + i,
  name: `Po${i}`,
  alias: `lxd${i} bond0`,
  isUp: true,
}));

const interfaceLines = ({ alias, index, isUp, name }: Port): readonly Line[] => {
  const ifEntry = (column: number) => `1.3.6.1.2.1.2.2.1.${column}.${index}`;
  const ifXEntry = (column: number) => `1.3.6.1.2.1.31.1.1.1.${column}.${index}`;
  const ether = (column: number) => `1.3.6.1.2.1.10.7.2.1.${column}.${index}`;
  const isPort = !name.startsWith('Po');
  return [
    ...([1, 4, 5, 6, 9, 10, 11, 16, 17].map((column) => [ifEntry(column), GAUGE, 1500]) as Line[]),
    ...[[ifEntry(2), TEXT, name] as const, [ifEntry(3), INTEGER, isPort ? 6 : 161] as const],
    ...[[ifEntry(7), INTEGER, 1] as const, [ifEntry(8), INTEGER, isUp ? 1 : 2] as const],
    ...([13, 14, 19, 20].map((column) => [ifEntry(column), COUNTER, name === 'Gi1/0/4' ? 4711 : 0]) as Line[]),
    ...[[ifXEntry(1), TEXT, name] as const, [ifXEntry(15), GAUGE, 1000] as const, [ifXEntry(18), TEXT, alias] as const],
    ...([6, 7, 8, 9, 10, 11, 12, 13].map((column) => [ifXEntry(column), COUNTER64, String(OCTETS)]) as Line[]),
    ...(isPort ? [[ether(3), COUNTER, 17] as const, [ether(19), INTEGER, isUp ? 3 : 1] as const] : []),
  ];
};

/** The fourth port has no partner. */
const bundleLines = (): readonly Line[] =>
  [1, 2, 3, 4, 5, 6].flatMap((port): Line[] => {
    const lagPort = (column: number) => `1.2.840.10006.300.43.1.2.1.1.${column}.${10_100 + port}`;
    const [bundle, isAlone] = [5000 + Math.ceil(port / 2), port === 4];
    return [
      ...[[lagPort(12), INTEGER, bundle] as const, [lagPort(13), INTEGER, isAlone ? 0 : bundle] as const],
      ...[[lagPort(21), HEX, isAlone ? 'a2' : 'bc'] as const, [lagPort(23), HEX, isAlone ? '40' : 'bc'] as const],
    ];
  });

/** Neighbours with Linux' lldpd, and a switch at the last port that only supports CDP. */
const neighborLines = (): readonly Line[] => [
  ...[1, 2, 3, 4, 5, 6].flatMap((port): Line[] => {
    const lldpEntry = (column: number) => `1.0.8802.1.1.2.1.4.1.1.${column}.4711.${port}.${port}`;
    return [
      [`1.0.8802.1.1.2.1.3.7.1.3.${port}`, TEXT, `Gi1/0/${port}`],
      ...[[lldpEntry(4), INTEGER, 4] as const, [lldpEntry(5), HEX, `0cc47a00000${Math.ceil(port / 2)}`] as const],
      ...[[lldpEntry(6), INTEGER, 3] as const, [lldpEntry(7), HEX, `0cc47a00001${port}`] as const],
      ...[
        [lldpEntry(8), TEXT, `eth${(port + 1) % 2}`] as const,
        [lldpEntry(9), TEXT, `lxd${Math.ceil(port / 2)}.lab`] as const,
      ],
    ];
  }),
  [`${cisco}.23.1.2.1.1.6.10108.7`, TEXT, 'sw-b.lab'],
  [`${cisco}.23.1.2.1.1.7.10108.7`, TEXT, 'GigabitEthernet1/0/25'],
];

/** Power supplies, fans and the sensor have the numbers of a real stack. The ENTITY-MIB contains many other entries. */
function partLines(member: number, { fan = 1, supply = 1 }: Options): readonly Line[] {
  const entity = (offset: number) => 1000 * member + offset;
  const states = { 58: 1, 62: member === 1 ? supply : 1, 59: 1, 60: member === 1 ? fan : 1 } as const;
  const supplies = ([58, 62] as const).flatMap((offset, index): Line[] => [
    [
      `${cisco}.13.1.5.1.2.${entity(offset)}`,
      TEXT,
      `Sw${member}, PS${index + 1} ${stateWords[states[offset]]}, RPS NotExist`,
    ],
    [`${cisco}.13.1.5.1.3.${entity(offset)}`, INTEGER, states[offset]],
    [`${cisco}.117.1.1.2.1.2.${entity(offset)}`, INTEGER, states[offset] === 1 ? 2 : 8],
  ]);
  const fans = ([59, 60] as const).flatMap((offset, index): Line[] => [
    [`${cisco}.13.1.4.1.2.${entity(offset)}`, TEXT, `Switch#${member}, Fan#${index + 1}`],
    [`${cisco}.13.1.4.1.3.${entity(offset)}`, INTEGER, states[offset]],
  ]);
  const entities = Array.from({ length: 80 }, (_, offset) =>
    [2, 7, 11, 13].map(
      (column): Line => [
        `1.3.6.1.2.1.47.1.1.1.1.${column}.${entity(offset + 1)}`,
        TEXT,
        `Switch ${member} - part ${offset + 1}`,
      ],
    ),
  ).flat();
  return [
    ...[...supplies, ...fans, ...entities],
    [`${cisco}.13.1.3.1.2.${entity(6)}`, TEXT, `SW#${member}, Sensor#1, GREEN `],
    [`${cisco}.13.1.3.1.3.${entity(6)}`, GAUGE, 33],
    [`${cisco}.13.1.3.1.4.${entity(6)}`, INTEGER, 60],
    [`${cisco}.13.1.3.1.6.${entity(6)}`, INTEGER, 1],
    [`${cisco}.500.1.2.1.1.1.${entity(1)}`, INTEGER, member],
    [`${cisco}.500.1.2.1.1.6.${entity(1)}`, INTEGER, 4],
    [`${cisco}.109.1.1.1.1.7.${member}`, GAUGE, 8],
    [`${cisco}.109.1.1.1.1.8.${member}`, GAUGE, 7],
  ];
}

/** Record of a C3750X or a stack for snmpsim. */
export function recordC3750x(options: Options = {}): string {
  const { members = 1 } = options;
  const lines: readonly Line[] = [
    ['1.3.6.1.2.1.1.1.0', TEXT, 'Cisco IOS Software, C3750E Software (C3750E-UNIVERSALK9-M), Version 15.2(4)E10'],
    ['1.3.6.1.2.1.1.3.0', TICKS, 987_654_321],
    ['1.3.6.1.2.1.1.5.0', TEXT, 'tor1.lab'],
    [`${cisco}.500.1.1.3.0`, INTEGER, members > 1 ? 1 : 2],
    [`${cisco}.48.1.1.1.2.1`, TEXT, 'Processor'],
    [`${cisco}.48.1.1.1.5.1`, GAUGE, 51_000_000],
    [`${cisco}.48.1.1.1.6.1`, GAUGE, 130_000_000],
    ...[...portsOf(members), ...bundles].flatMap(interfaceLines),
    ...[...bundleLines(), ...neighborLines()],
    ...Array.from({ length: members }, (_, index) => partLines(index + 1, options)).flat(),
  ];
  const sorted = lines.toSorted(([a], [b]) => compare(a.split('.').map(Number), b.split('.').map(Number)));
  return sorted.map((line) => `${line.join('|')}\n`).join('');
}

function compare(a: readonly number[], b: readonly number[]): number {
  const index = a.findIndex((arc, i) => arc !== b[i]);
  return index < 0 ? a.length - b.length : (a[index] as number) - (b[index] ?? -1);
}
