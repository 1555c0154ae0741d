import { partOf, thingId, thingOf } from '../../model/things.ts';
import { missingThing } from '../../model/things-of-facts.ts';
import type { BmcFacts, FaultySensor } from '../../sources/bmc/facts.ts';
import type { Find } from '../framework/check.ts';
import { defineFault, type FaultDefinition, findingsOfCheck } from '../framework/definition.ts';
import { enumerate, type Fault } from '../framework/finding.ts';
import { describeReading } from './sensor-reading.ts';
import { isFaultState, noticeStates } from './sensor-states.ts';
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
  metrics: ['bmc_sensor_state'],
  check: {
    part: 'hardware',
    needs: needsBmc('sensors'),
    find: findSensors(['critical', 'nonrecoverable']),
  },
  alert: {
    group: 'bmc',
    component: 'hardware',
    severity: 'critical',
    for: ['2m', 'two readings; a single one may be noise on the bus'],
    thingLabels,
    dashboard: ['rackwatch-hardware', 'Sensors beyond their limits'],
  },
});

const bmcSensorWarning = defineFault({
  name: 'BmcSensorWarning',
  action: 'Check NAME',
  stableText: 'NAME is out of its range',
  metrics: ['bmc_sensor_state'],
  check: {
    part: 'hardware',
    find: findSensors(['noncritical']),
  },
  alert: {
    group: 'bmc',
    component: 'hardware',
    severity: 'warning',
    for: ['15m', 'fans pass this range when they change their speed'],
    thingLabels,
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
    group: 'bmc',
    component: 'hardware',
    severity: 'warning',
    for: ['2m', 'two readings of the BMC'],
    thingLabels,
    otherLabels: ['state'],
    firesFor: findingsOfCheck('BmcSensorFault', ({ state }) => state !== 'info'),
    dashboard: ['rackwatch-server', 'States of discrete sensors'],
  },
});

export const sensorFaults: readonly FaultDefinition[] = [bmcSensorCritical, bmcSensorWarning, bmcSensorFault];
