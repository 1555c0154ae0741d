import { emitKnown } from '../../../engine/metric.ts';
import type { Rows } from '../../../protocols/snmp/client.ts';
import { toNumber, toText } from '../../../protocols/snmp/value.ts';
import { fallbackIfRejected, type SwitchCollector, type SwitchDevice } from '../device.ts';
import type { SwitchFacts } from '../facts.ts';
import { cswRingRedundant, stackColumns, stackPowerColumns } from '../mib.ts';
import { mibMetric } from '../native.ts';

const switchState = mibMetric(
  'gauge',
  'cswSwitchState',
  ['switch', 'cswSwitchNumCurrent'],
  'State of a switch in the stack, such as 4 (ready), 9 (provisioned) or 11 (removed).',
);
const ringRedundant = mibMetric(
  'gauge',
  'cswRingRedundant',
  ['switch'],
  '1 if the ring of the stack is closed, 2 if it is open.',
);

const RING_OPEN = 2;
/** The switch is only in the configuration of the stack. */
const PROVISIONED = 9;
const LINK_UP = 1;

/** The values of cswSwitchState, from 1. */
const stateNames = [
  ...['waiting', 'progressing', 'added', 'ready', 'SDM mismatch', 'version mismatch', 'feature mismatch'],
  ...['new master starts', 'provisioned', 'invalid', 'removed'],
];

/** Returns nothing if the table is incomplete. */
async function describeMembers(
  device: SwitchDevice,
  rows: Rows<keyof typeof stackColumns>,
  signal: AbortSignal,
): Promise<Partial<SwitchFacts>> {
  const ports = rows.size > 1 ? [...(await fallbackIfRejected(device.snmp.walk(stackPowerColumns, signal), []))] : [];
  const stackMembers = [...rows].flatMap(([index, row]) => {
    const [unit, state] = [toNumber(row.number), toNumber(row.cswSwitchState)];
    if (unit === undefined || state === undefined) return [];
    const sharesPower = ports.some(([port, { link }]) => port.startsWith(`${index}.`) && toNumber(link) === LINK_UP);
    return { unit: String(unit), state: stateNames[state - 1] ?? 'unknown', sharesPower };
  });
  return stackMembers.length === rows.size ? { stackMembers } : {};
}

/** A StackWise Virtual pair has no stack ring, but reports the ring as open. */
async function isStackWiseVirtual(device: SwitchDevice, signal: AbortSignal): Promise<boolean> {
  const entities = await fallbackIfRejected(device.entities(signal), undefined);
  return [...(entities?.values() ?? [])].some(({ name }) => toText(name) === 'Virtual Stack');
}

export const stacks: SwitchCollector = {
  name: 'stacks',
  help: 'Switches in a stack (Cisco StackWise), and the state of its ring.',
  metrics: [switchState, ringRedundant],
  async collect({ client, emit, signal }) {
    const switches = await client.snmp.walk(stackColumns, signal);
    for (const { cswSwitchState, number } of switches.values()) {
      const cswSwitchNumCurrent = toNumber(number)?.toString();
      if (cswSwitchNumCurrent !== undefined)
        emitKnown(emit, switchState, { switch: client.name, cswSwitchNumCurrent }, toNumber(cswSwitchState));
    }
    const members = await describeMembers(client, switches, signal);
    // A single switch reports an open ring.
    const installed = [...switches.values()].filter((row) => toNumber(row.cswSwitchState) !== PROVISIONED);
    if (installed.length < 2 || (await isStackWiseVirtual(client, signal))) return members;
    const ringState = toNumber((await client.snmp.get([cswRingRedundant], signal))[0]);
    if (ringState === undefined) return members;
    emit(ringRedundant, { switch: client.name }, ringState);
    return { ...members, isRingOpen: ringState === RING_OPEN };
  },
};
