import { emitKnown, gauge } from '../../../engine/metric.ts';
import { omitUndefined } from '../hardware/hardware.ts';
import type { BmcCollector } from '../target.ts';

const powerOn = gauge('bmc_chassis_power_on', { help: '1 if the server is powered on, 0 if not.', labels: ['member'] });
const fault = gauge('bmc_chassis_fault', {
  help: '1 if the chassis reports this fault, 0 if not.',
  labels: ['member', 'fault'],
});
const intrusion = gauge('bmc_intrusion', { help: '1 if the chassis is or was open, 0 if not.', labels: ['member'] });

export const chassis: BmcCollector = {
  name: 'chassis',
  help: 'Power state, faults and intrusion of the chassis.',
  metrics: [powerOn, fault, intrusion],
  async collect({ client: { bmc, member }, emit, reportItemError, signal }) {
    const { faults, isIntruded, isPowerOn } = await bmc.chassis(signal, reportItemError);
    emitKnown(emit, powerOn, { member }, isPowerOn);
    emitKnown(emit, intrusion, { member }, isIntruded);
    const chassisFaults: string[] = [];
    for (const [name, isActive] of Object.entries(faults)) {
      emit(fault, { member, fault: name }, isActive ? 1 : 0);
      if (isActive) chassisFaults.push(name);
    }
    return { chassisFaults, ...omitUndefined({ isIntruded, powerOn: isPowerOn }) };
  },
};
