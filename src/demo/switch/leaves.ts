import { members } from '../rack.ts';
import type { Leaf } from './agent.ts';
import { encode, encodeNumber, encodeText, tags } from './ber.ts';
import { bundles, ports, type SwitchPort, type SwitchState } from './ports.ts';

const integer = (value: number): Buffer => encodeNumber(tags.integer, value);
const gauge = (value: number): Buffer => encodeNumber(tags.gauge32, value);
const counter = (value: number): Buffer => encodeNumber(tags.counter32, value % 2 ** 32);
const counter64 = (value: number): Buffer => encodeNumber(tags.counter64, value);
const bytes = (...values: readonly number[]): Buffer => encode(tags.octets, Buffer.from(values));

const leaf = (column: string, index: string | number, value: Leaf['value']): Leaf => ({
  oid: `${column}.${index}`.split('.').map(Number),
  value,
});

const CISCO = '1.3.6.1.4.1.9.9';
const IF = '1.3.6.1.2.1.2.2.1';
const IFX = '1.3.6.1.2.1.31.1.1.1';
const ETHER = '1.3.6.1.2.1.10.7.2.1';
const LAG = '1.2.840.10006.300.43.1.2.1.1';
const LLDP = '1.0.8802.1.1.2.1';
const SYSTEM_DESCRIPTION =
  'Cisco IOS Software, C3750E Software (C3750E-UNIVERSALK9-M), Version 15.2(4)E10, RELEASE SOFTWARE (fc2)';

/** All OIDs of the simulated Cisco Catalyst 3750-X, with their values. */
export const leavesOf = (state: SwitchState): readonly Leaf[] => [
  ...systemLeaves(state),
  ...[...ports, ...bundles].flatMap((port) => interfaceLeaves(port, state)),
  ...ports.flatMap((port) => [
    ...etherLeaves(port, state),
    ...bundleLeaves(port, state),
    ...neighborLeaves(port, state),
    ...transceiverLeaves(port, state),
  ]),
  ...environmentLeaves(state),
  ...stackLeaves(state),
];

const systemLeaves = (state: SwitchState): readonly Leaf[] => [
  leaf('1.3.6.1.2.1.1.1', 0, () => encodeText(SYSTEM_DESCRIPTION)),
  leaf('1.3.6.1.2.1.1.3', 0, () => encodeNumber(tags.timeTicks, (state.uptimeSeconds * 100) % 2 ** 32)),
  leaf('1.3.6.1.2.1.1.5', 0, () => encodeText('sw01.example.net')),
  leaf('1.3.6.1.6.3.10.2.1.3', 0, () => integer(state.uptimeSeconds)),
  leaf(`${CISCO}.109.1.1.1.1.7`, 1, () => gauge(8)),
  leaf(`${CISCO}.109.1.1.1.1.8`, 1, () => gauge(7)),
  leaf(`${CISCO}.48.1.1.1.2`, 1, () => encodeText('Processor')),
  leaf(`${CISCO}.48.1.1.1.5`, 1, () => gauge(51e6)),
  leaf(`${CISCO}.48.1.1.1.6`, 1, () => gauge(130e6)),
];

function interfaceLeaves(port: SwitchPort, state: SwitchState): readonly Leaf[] {
  const portLeaf = (column: string, value: Leaf['value']) => leaf(column, port.index, value);
  return [
    portLeaf(`${IF}.2`, () => encodeText(port.name.replace('Gi', 'GigabitEthernet').replace('Po', 'Port-channel'))),
    portLeaf(`${IF}.3`, () => integer(bundles.includes(port) ? 161 : 6)),
    portLeaf(`${IF}.7`, () => integer(1)),
    portLeaf(`${IF}.8`, () => integer(state.isUp(port) ? 1 : 2)),
    portLeaf(`${IF}.13`, () => counter(0)),
    portLeaf(`${IF}.14`, () => counter(state.damagedFrames(port, 'bad_frames', 'dim'))),
    portLeaf(`${IF}.19`, () => counter(state.damagedFrames(port, 'full'))),
    portLeaf(`${IF}.20`, () => counter(0)),
    portLeaf(`${IFX}.1`, () => encodeText(port.name)),
    portLeaf(`${IFX}.6`, () => counter64(state.traffic(port).received)),
    portLeaf(`${IFX}.10`, () => counter64(state.traffic(port).sent)),
    portLeaf(`${IFX}.15`, () => gauge(state.isUp(port) ? port.speed : 10)),
    portLeaf(`${IFX}.18`, () => encodeText(port.alias)),
  ];
}

const etherLeaves = (port: SwitchPort, state: SwitchState): readonly Leaf[] => [
  leaf(`${ETHER}.3`, port.index, () => counter(state.damagedFrames(port, 'bad_frames', 'dim'))),
  leaf(`${ETHER}.19`, port.index, () =>
    integer(state.isUp(port) ? (state.faultOf(port) === 'half_duplex' ? 2 : 3) : 1),
  ),
  // Cause of the err-disabled state: 2 is bpduGuard. The index 0 means the whole port, not one VLAN.
  leaf(`${CISCO}.548.1.3.1.1.2`, `${port.index}.0`, () =>
    state.faultOf(port) === 'err_disabled' ? integer(2) : undefined,
  ),
];

const [CELSIUS, DBM, SCALE_UNITS] = [8, 14, 9];
const [MAJOR, MINOR, GREATER_OR_EQUAL, LESS_OR_EQUAL] = [20, 10, 4, 2];

/** Readings and limits of the short-range transceiver in a bundled port, in tenths of °C or dBm. */
function transceiverLeaves(port: SwitchPort, state: SwitchState): readonly Leaf[] {
  if (port.bundle === undefined) return [];
  const receivePower = () => (state.faultOf(port) === 'dim' ? -183 : state.isUp(port) ? -52 : -400);
  const sensors = [
    { name: 'Module Temperature Sensor', type: CELSIUS, read: () => 314, limits: [850, 750, 0, -50] },
    { name: 'Transmit Power Sensor', type: DBM, read: () => -56, limits: [0, -30, -95, -130] },
    { name: 'Receive Power Sensor', type: DBM, read: receivePower, limits: [30, 0, -170, -200] },
  ];
  return sensors.flatMap(({ limits, name, read, type }, sensorNumber) => {
    const index = 1063 + 100 * (port.index % 100) + sensorNumber;
    const sensorLeaf = (column: number, read: () => number) =>
      leaf(`${CISCO}.91.1.1.1.1.${column}`, index, () => integer(read()));
    return [
      leaf('1.3.6.1.2.1.47.1.1.1.1.7', index, () => encodeText(`${port.name} ${name}`)),
      sensorLeaf(1, () => type),
      sensorLeaf(2, () => SCALE_UNITS),
      sensorLeaf(3, () => 1),
      sensorLeaf(4, read),
      sensorLeaf(5, () => 1),
      ...limits.flatMap((limit, limitNumber) => {
        const limitLeaf = (column: number, value: number) =>
          leaf(`${CISCO}.91.1.2.1.1.${column}`, `${index}.${limitNumber + 1}`, () => integer(value));
        return [
          limitLeaf(2, limitNumber % 3 === 0 ? MAJOR : MINOR),
          limitLeaf(3, limitNumber < 2 ? GREATER_OR_EQUAL : LESS_OR_EQUAL),
          limitLeaf(4, limit),
        ];
      }),
    ];
  });
}

/**
 * LACP state bits (IEEE 802.3ad). BUNDLED: active, aggregated, in sync, collecting and distributing.
 * WITHOUT_PARTNER: active, aggregated and defaulted.
 */
const [BUNDLED, WITHOUT_PARTNER] = [0xbc, 0xa2];

function bundleLeaves(port: SwitchPort, state: SwitchState): readonly Leaf[] {
  const { bundle, index } = port;
  if (bundle === undefined) return [];
  const currentBundle = () => (state.faultOf(port) === 'misbundled' ? (bundles[0] as SwitchPort).index : bundle);
  const lacpState = () => bytes(state.isBundled(port) ? BUNDLED : WITHOUT_PARTNER);
  return [
    leaf(`${LAG}.12`, index, () => integer(currentBundle())),
    leaf(`${LAG}.13`, index, () => integer(state.isBundled(port) ? currentBundle() : 0)),
    leaf(`${LAG}.21`, index, lacpState),
    leaf(`${LAG}.23`, index, lacpState),
  ];
}

/** The LLDP daemons of the servers send the MAC address as port id, and the device name as port description. */
function neighborLeaves(port: SwitchPort, state: SwitchState): readonly Leaf[] {
  const { device, index, member, name } = port;
  const portNumber = index % 100;
  const portName = leaf(`${LLDP}.3.7.1.3`, portNumber, () => encodeText(name));
  if (member === undefined || device === undefined) return [portName];
  const memberIndex = members.findIndex((candidate) => candidate.name === member);
  const nextMember = members[(memberIndex + 1) % members.length]?.name;
  const neighborLeaf = (column: number, value: () => Buffer) =>
    leaf(`${LLDP}.4.1.1.${column}`, `4711.${portNumber}.1`, () => (state.isBundled(port) ? value() : undefined));
  return [
    portName,
    neighborLeaf(4, () => integer(4)),
    neighborLeaf(5, () => bytes(0x0c, 0xc4, 0x7a, 0, 0, memberIndex + 1)),
    neighborLeaf(6, () => integer(3)),
    neighborLeaf(7, () => bytes(0x0c, 0xc4, 0x7a, 0, 1, portNumber)),
    neighborLeaf(8, () => encodeText(device)),
    neighborLeaf(9, () => encodeText(`${state.faultOf(port) === 'replugged' ? nextMember : member}.example.net`)),
  ];
}

const [NORMAL, WARNING, FAILED] = [1, 2, 6];

/** Uses the indexes and names of Cisco IOS, where the name of a power supply includes its state. */
function environmentLeaves(state: SwitchState): readonly Leaf[] {
  const isHot = () => state.isHardwareFaulty('temperature');
  const supplies = [1, 2].flatMap((number) => {
    const hasFailed = () => number === 2 && state.isHardwareFaulty('supply');
    const index = number === 1 ? 1058 : 1062;
    return [
      leaf(`${CISCO}.13.1.5.1.2`, index, () =>
        encodeText(`Sw1, PS${number} ${hasFailed() ? 'Faulty' : 'Normal'}, RPS NotExist`),
      ),
      leaf(`${CISCO}.13.1.5.1.3`, index, () => integer(hasFailed() ? FAILED : NORMAL)),
      leaf(`${CISCO}.117.1.1.2.1.2`, index, () => integer(hasFailed() ? 8 : 2)),
      leaf('1.3.6.1.2.1.47.1.1.1.1.7', index, () => encodeText(`Switch 1 - Power Supply ${number - 1}`)),
    ];
  });
  const fans = [1, 2].flatMap((number) => [
    leaf(`${CISCO}.13.1.4.1.2`, 1058 + number, () => encodeText(`Switch#1, Fan#${number}`)),
    leaf(`${CISCO}.13.1.4.1.3`, 1058 + number, () =>
      integer(number === 1 && state.isHardwareFaulty('fan') ? FAILED : NORMAL),
    ),
  ]);
  return [
    ...supplies,
    ...fans,
    leaf(`${CISCO}.13.1.3.1.2`, 1006, () => encodeText(`SW#1, Sensor#1, ${isHot() ? 'YELLOW' : 'GREEN'}`)),
    leaf(`${CISCO}.13.1.3.1.3`, 1006, () => gauge(isHot() ? 63 : 33)),
    leaf(`${CISCO}.13.1.3.1.4`, 1006, () => gauge(60)),
    leaf(`${CISCO}.13.1.3.1.6`, 1006, () => integer(isHot() ? WARNING : NORMAL)),
  ];
}

/** With the fault `ring`, a second switch joins by one cable. It stays after the repair, or it would be missing. */
function stackLeaves(state: SwitchState): readonly Leaf[] {
  let hasJoined = false;
  const hasSecondSwitch = () => {
    hasJoined ||= state.isHardwareFaulty('ring');
    return hasJoined;
  };
  return [
    leaf(`${CISCO}.500.1.1.3`, 0, () => integer(hasJoined && !state.isHardwareFaulty('ring') ? 1 : 2)),
    leaf(`${CISCO}.500.1.2.1.1.1`, 1001, () => integer(1)),
    leaf(`${CISCO}.500.1.2.1.1.6`, 1001, () => integer(4)),
    leaf(`${CISCO}.500.1.2.1.1.1`, 2001, () => (hasSecondSwitch() ? integer(2) : undefined)),
    leaf(`${CISCO}.500.1.2.1.1.6`, 2001, () => (hasSecondSwitch() ? integer(4) : undefined)),
  ];
}
