import type { FactsView } from '../../engine/insight.ts';
import { DAY_MS, MINUTE_MS } from '../../engine/units.ts';
import { listDrives } from '../../model/hardware/drives/drives.ts';
import type { Device } from '../../model/hardware/sensors/chips.ts';
import {
  devicesOf,
  deviceThing,
  hasBmc,
  isAtLimit,
  marginOf,
  sensorsByMember,
  sensorsOfDrive,
} from '../../model/hardware/sensors/sensors.ts';
import { currentNodeFacts } from '../../model/members/hosts.ts';
import { membersByName } from '../../model/members/index-of-members.ts';
import type { Applies } from '../framework/applies.ts';
import type { CheckContext, LacksInput } from '../framework/check.ts';
import { defineFault, findingsOfCheck } from '../framework/definition.ts';
import type { DelayRule } from '../framework/delay-rules.ts';
import type { DatedFinding, Fault, Finding } from '../framework/finding.ts';

/** Many CPUs touch their limit at the start of a heavy task, until the fan has sped up. */
const DELAY_MS = 5 * MINUTE_MS;
/** A device that throttles hovers just below its limit. */
const HYSTERESIS_CELSIUS = 3;
/** A device that stays just below its limit for this long has only had a peak. */
const MAX_WAIT_MS = 2 * DELAY_MS;

const deviceOf = ({ member = '', thing }: Finding, facts: FactsView): Device | undefined =>
  devicesOf(facts, member).find((device) => deviceThing(member, device).id === thing);

/** Only a reading at the limit confirms the fault. */
const ifItStaysHot: DelayRule = (finding, { facts }) => {
  const device = deviceOf(finding, facts);
  return { afterMs: device && isAtLimit(device) ? DELAY_MS : MAX_WAIT_MS, state: 'info' };
};

const isReportedBySmart = (sensor: string, { facts, findings }: CheckContext): boolean =>
  listDrives(facts)
    .filter((drive) => findings.some(({ check, thing }) => check === 'DriveTooHot' && thing === drive.thing.id))
    .some((drive) => sensorsOfDrive(facts, drive).includes(sensor));

function toFault(member: string, device: Device): Fault {
  const { celsius = 0, criticalCelsius = 0, kind, name } = device;
  const title = `${member}'s ${kind === 'drive' ? 'drive ' : ''}${name}`;
  const reading = `it has reached ${Math.round(celsius)} °C, and its limit is ${Math.round(criticalCelsius)} °C`;
  return {
    state: 'degraded',
    thing: deviceThing(member, device),
    name: `${name} of ${member}`,
    title,
    member,
    text: `${title} is overheating: ${reading}`,
    brief: `${title} is overheating`,
    isEarlyWarning: true,
  };
}

function findOverheated(context: CheckContext): readonly Fault[] {
  const faults: Fault[] = [];
  for (const [member, { devices }] of sensorsByMember(context.facts)) {
    // Prometheus probes the BMC of this server, and has its own alert.
    if (context.setup?.fleet?.includes(member)) continue;
    for (const device of devices.filter(isAtLimit))
      if (!isReportedBySmart(deviceThing(member, device).id, context)) faults.push(toFault(member, device));
  }
  return faults;
}

/** Whether a reading just below the limit keeps the finding. */
function staysHot({ isUnconfirmed, sinceMs, thing }: DatedFinding, margin: number, context: CheckContext): boolean {
  if (margin > HYSTERESIS_CELSIUS) return false;
  return !isUnconfirmed || (context.nowMs - sinceMs < MAX_WAIT_MS && !isReportedBySmart(thing, context));
}

/** node_exporter omits a sensor that it cannot read, and still reports success. After a day, the sensor counts as gone. */
const untilCooled: LacksInput = (previous, context) => {
  const { facts, nowMs } = context;
  const { member = '', oldEvidence, subject } = previous;
  const device = deviceOf(previous, facts);
  const margin = device && marginOf(device);
  if (margin !== undefined) return staysHot(previous, margin, context) ? 'awaited' : undefined;
  if (!sensorsByMember(facts).has(member) || nowMs - (oldEvidence?.readAtMs ?? nowMs) > DAY_MS) return undefined;
  const isListComplete = currentNodeFacts(facts, member).hostSensors?.isComplete;
  const isRemovedDrive = !device && subject.keys[1] === 'drive' && isListComplete;
  return isRemovedDrive ? undefined : 'unread';
};

const withoutBmc: Applies = ({ facts }) =>
  membersByName(facts).size === 0 || [...membersByName(facts).keys()].some((member) => !hasBmc(facts, member));

export const hostOverheating = defineFault({
  name: 'HostOverheating',
  action: 'Improve the cooling of NAME',
  stableText: 'NAME is overheating',
  subject: 'overheating',
  applies: withoutBmc,
  inputs: ['node-exporter', 'node-sensors'],
  delays: [ifItStaysHot],
  check: { part: 'members', lacksInput: untilCooled, find: findOverheated },
  alert: {
    group: 'hosts',
    component: 'hardware',
    severity: 'warning',
    checkDelayMs: DELAY_MS,
    for: ['2m', 'short, because the check has already waited for five minutes'],
    firesFor: findingsOfCheck('HostOverheating', ({ isUnconfirmed }) => !isUnconfirmed),
    dashboard: ['rackwatch-server', 'Faults'],
  },
});
