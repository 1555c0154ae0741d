import { partOf, thingId, thingOf } from '../../model/things.ts';
import { missingThing } from '../../model/things-of-facts.ts';
import type { BmcFacts, FaultySensor } from '../../sources/bmc/facts.ts';
import type { Find } from '../framework/check.ts';
import { defineFault, type FaultDefinition, findingsOfCheck } from '../framework/definition.ts';
import { enumerate, type Fault } from '../framework/finding.ts';
import { heldForeign } from '../framework/recordings.ts';
import { cluster, delay, promql, template } from '../framework/template.ts';
import { describeReading } from './sensor-reading.ts';
import {
  faultStates,
  faultStatesIfUnhealthy,
  faultStatesWithoutPresence,
  isFaultState,
  noticeStates,
} from './sensor-states.ts';
import {
  componentThing,
  fanOrSupplyIds,
  fanThing,
  forEachServer,
  isFan,
  needsBmc,
  type Server,
  sensorName,
  sensorThing,
  suppliesOfSensor,
} from './servers.ts';

export const discreteState = heldForeign('bmc_state', 'bmc_discrete_state');

const thingLabels = ['member', 'sensor', 'number'];

/** Ignores servers that are off, because their fans and voltages are out of range. */
const findSensors = (healths: readonly FaultySensor['health'][]): Find =>
  forEachServer((server, { check, missing }) => {
    const { faultySensors = [], powerOn } = server.bmc;
    if (powerOn === false) return [];
    const goneSupplies = missing
      .filter(({ kind, source, target }) => kind === 'power_supply' && source === 'bmc' && target === server.target)
      .map((thing) => missingThing(thing).id);
    return faultySensors
      .filter(({ health }) => healths.includes(health))
      .map((sensor) => ({
        ...identify(sensor, server, check),
        ...describeSensor(sensor, server),
        possibleCauses: [...suppliesOfSensor(server.owner, sensor), ...(sensor.supply?.isDown ? goneSupplies : [])],
      }));
  });

/** Earlier releases had one finding for fans of the same name, and one for all other sensors of a server. */
function identify(sensor: FaultySensor, server: Server, check: string): Pick<Fault, 'thing' | 'labels' | 'formerId'> {
  const { bmc, owner } = server;
  const [thing, formerThing] = isFan(bmc, sensor)
    ? [fanThing(owner, sensor), thingId('fan', owner, sensor.name)]
    : [sensorThing(owner, sensor), thingId('sensors', owner)];
  const labels = { member: owner, sensor: sensor.name, number: sensor.number };
  return { thing, labels, ...(thing.id !== formerThing && { formerId: { check, thing: formerThing } }) };
}

function describeSensor(sensor: FaultySensor, { bmc, owner }: Server): Omit<Fault, 'thing'> {
  const name = `${sensorName(sensor)} of ${owner}`;
  const subject = `${isFan(bmc, sensor) ? 'fan' : 'sensor'} ${name}`;
  const reading = describeReading(sensor);
  if (sensor.health === 'noncritical')
    return {
      state: 'degraded',
      name,
      text: `${subject} is out of its range (${reading})`,
    };
  // A fan that was accepted as slow must not stop unnoticed.
  const items = sensor.health === 'critical' ? ['critical'] : ['critical', 'nonrecoverable'];
  return { state: 'degraded', name, text: `${subject} is critical (${reading})`, items };
}

/** A redundancy sensor can also monitor memory. Fans and power supplies are not possible causes in that case. */
function listCausesOfState(facts: BmcFacts['sensorStates'][number], server: Server): readonly string[] {
  const { component, kind, sensor, supply } = facts;
  if (component) return [componentThing(server.owner, component).id];
  const { redundancies = [], sensorStates = [] } = server.bmc;
  const { kind: redundantKind = '' } = redundancies.find((redundancy) => redundancy.sensor === sensor) ?? {};
  if (supply && redundantKind === '') return suppliesOfSensor(server.owner, facts);
  if (kind === 'power_supply' || redundantKind.startsWith('power_')) return fanOrSupplyIds(server, false);
  if (redundantKind !== 'fan' && redundantKind !== 'cooling_device') return [];
  const fanStates = sensorStates.filter((other) => other.kind === 'fan' && other.sensor !== sensor);
  return [...fanOrSupplyIds(server, true), ...fanStates.map(({ number }) => thingId('sensors', server.owner, number))];
}

const findFaultStates: Find = forEachServer((server, { check }) => {
  const { bmc, owner } = server;
  return (bmc.sensorStates ?? []).flatMap((facts) => {
    const { number, sensor, shared, states } = facts;
    const faults = states.filter((state) => isFaultState(state, facts));
    const items = faults.length > 0 ? faults : states.filter((state) => noticeStates.matches(state));
    if (items.length === 0) return [];
    const name = `${sensorName({ name: sensor, number, shared })} of ${owner}`;
    const text = `${name} reports ${enumerate(items).replaceAll('_', ' ')}`;
    const thing = thingOf('sensors', owner, number);
    const id = shared?.number ? { thing: partOf(thing, sensor), formerId: { check, thing: thing.id } } : { thing };
    const possibleCauses = listCausesOfState(facts, server);
    const labels = items.map((state) => ({ member: owner, sensor, number, state }));
    return [{ ...id, state: faults.length > 0 ? 'degraded' : 'info', name, text, labels, items, possibleCauses }];
  });
});

const bmcSensorCritical = defineFault({
  name: 'BmcSensorCritical',
  action: 'Check NAME',
  stableText: 'NAME is critical',
  explains: 'BmcSensorWarning',
  check: {
    part: 'hardware',
    needs: needsBmc('sensors'),
    find: findSensors(['critical', 'nonrecoverable']),
  },
  alert: {
    file: 'bmc',
    component: 'hardware',
    severity: 'critical',
    comment: [
      'Covers threshold sensors, including those without a current reading, because a failed fan may have none.',
      'States of power supplies, drives and memory have their own alerts: a BMC reports a failed power supply as',
      '"critical", although the server has another one. The fans and voltages of a server that is switched off can',
      'be "critical" as well, so such servers are excluded, and so are the sensors of a dead power supply.',
      'Aggregated over the two critical states.',
    ],
    expr: promql`
      max without (state) (${heldForeign('bmc_sensor_state')}{state=~"critical|nonrecoverable"}) == 1
      unless on (${cluster}, member, sensor, number) ${discreteState}
      unless on (${cluster}, member, sensor, number) ${heldForeign('bmc_sensor_unpowered_info')}
      unless on (${cluster}, member) ${heldForeign('bmc_chassis_power_on')} == 0
    `,
    for: ['2m', 'two readings; a single one may be noise on the bus'],
    thingLabels,
    summary: '{{ $labels.sensor }} of {{ $labels.member }} is critical',
    description: template`
      The BMC of {{ $labels.member }} reports {{ $labels.sensor }} as critical. A server that overheats switches itself
      off. ipmitool sensor get '{{ $labels.sensor }}' shows the reading and its thresholds.
    `,
    dashboard: ['rackwatch-hardware', 'Sensors beyond their limits'],
  },
});

const bmcSensorWarning = defineFault({
  name: 'BmcSensorWarning',
  action: 'Check NAME',
  stableText: 'NAME is out of its range',
  check: {
    part: 'hardware',
    find: findSensors(['noncritical']),
  },
  alert: {
    file: 'bmc',
    component: 'hardware',
    severity: 'warning',
    expr: promql`
      max without (state) (${heldForeign('bmc_sensor_state')}{state="noncritical"}) == 1
      unless on (${cluster}, member, sensor, number) ${discreteState}
      unless on (${cluster}, member, sensor, number) ${heldForeign('bmc_sensor_unpowered_info')}
      unless on (${cluster}, member) ${heldForeign('bmc_chassis_power_on')} == 0
    `,
    for: ['15m', 'fans pass this range when they change their speed'],
    thingLabels,
    summary: '{{ $labels.sensor }} of {{ $labels.member }} is out of its range',
    description: template`
      {{ $labels.sensor }} of {{ $labels.member }} has exceeded its first threshold for ${delay}. ipmitool sensor get
      '{{ $labels.sensor }}' shows the reading and its thresholds. Compare it with its earlier readings.
    `,
    dashboard: ['rackwatch-hardware', 'Sensors beyond their limits'],
  },
});

const bmcSensorFault = defineFault({
  name: 'BmcSensorFault',
  action: 'Look up NAME in the event log',
  check: {
    part: 'hardware',
    find: findFaultStates,
  },
  alert: {
    file: 'bmc',
    component: 'hardware',
    severity: 'warning',
    comment: [
      'States of discrete sensors, except those of power supplies and drives, which have their own alerts. Power',
      'units and cables share states such as failure_detected with power supplies, processors and drives. For these',
      'states, the rule excludes sensors that report presence. A reset is only a fault on a watchdog.',
    ],
    expr: promql`
      ${discreteState}{state=~"${faultStates}"} == 1
      or ${discreteState}{state=~"${faultStatesWithoutPresence}"} == 1
      unless on (${cluster}, member, sensor, number) ${discreteState}{state=~"presence_detected|drive_presence"}
      or ${discreteState}{state=~"${faultStatesIfUnhealthy}"} == 1
      and on (${cluster}, member, sensor, number) ${heldForeign('bmc_sensor_state')}{state="noncritical"} == 1
    `,
    for: ['2m', 'two readings of the BMC'],
    thingLabels,
    otherLabels: ['state'],
    firesFor: findingsOfCheck('BmcSensorFault', ({ state }) => state !== 'info'),
    summary: '{{ $labels.sensor }} of {{ $labels.member }} reports {{ $labels.state }}',
    description: template`
      {{ $labels.sensor }} of {{ $labels.member }} has been in the state {{ $labels.state }} for ${delay}. ipmitool sel
      elist shows the time of the change, and other events at that time.
    `,
    dashboard: ['rackwatch-server', 'States of discrete sensors'],
  },
});

export const sensorFaults: readonly FaultDefinition[] = [bmcSensorCritical, bmcSensorWarning, bmcSensorFault];
