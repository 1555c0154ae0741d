import { emitKnown } from '../../../engine/metric.ts';
import { toNumber, toText } from '../../../protocols/snmp/value.ts';
import { fallbackIfRejected, type SwitchCollector, type SwitchDevice } from '../device.ts';
import { cswRingRedundant, stackColumns } from '../mib.ts';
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
    // A single switch reports an open ring.
    const installed = [...switches.values()].filter((row) => toNumber(row.cswSwitchState) !== PROVISIONED);
    if (installed.length < 2 || (await isStackWiseVirtual(client, signal))) return undefined;
    const ringState = toNumber((await client.snmp.get([cswRingRedundant], signal))[0]);
    if (ringState === undefined) return undefined;
    emit(ringRedundant, { switch: client.name }, ringState);
    return { isRingOpen: ringState === RING_OPEN };
  },
};
