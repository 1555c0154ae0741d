import { emitKnown } from '../../../engine/metric.ts';
import { toNumber, toText } from '../../../protocols/snmp/value.ts';
import { type SwitchCollector, type SwitchDevice, unlessRejected } from '../device.ts';
import { cswRingRedundant, stackColumns } from '../mib.ts';
import { native } from '../native.ts';

const state = native(
  'gauge',
  'cswSwitchState',
  ['switch', 'cswSwitchNumCurrent'],
  'State of a switch in the stack, such as 4 (ready) or 9 (removed).',
);
const ring = native('gauge', 'cswRingRedundant', ['switch'], '1 if the ring of the stack is closed, 2 if it is open.');

const RING_OPEN = 2;

/** Whether the stack is a pair with StackWise Virtual, which has no ring, but reports an open one. */
async function isVirtual(device: SwitchDevice, signal: AbortSignal): Promise<boolean> {
  const entities = await unlessRejected(device.entities(signal), undefined);
  return [...(entities?.values() ?? [])].some(({ name }) => toText(name) === 'Virtual Stack');
}

export const stacks: SwitchCollector = {
  name: 'stacks',
  help: 'Switches in a stack (Cisco StackWise), and the state of its ring.',
  metrics: [state, ring],
  async collect({ client, emit, signal }) {
    const switches = await client.snmp.walk(stackColumns, signal);
    for (const { cswSwitchState, number } of switches.values()) {
      const cswSwitchNumCurrent = toNumber(number)?.toString();
      if (cswSwitchNumCurrent !== undefined)
        emitKnown(emit, state, { switch: client.name, cswSwitchNumCurrent }, toNumber(cswSwitchState));
    }
    if (switches.size < 2 || (await isVirtual(client, signal))) return undefined;
    const ringState = toNumber((await client.snmp.get([cswRingRedundant], signal))[0]);
    if (ringState === undefined) return undefined;
    emit(ring, { switch: client.name }, ringState);
    return { isRingOpen: ringState === RING_OPEN };
  },
};
