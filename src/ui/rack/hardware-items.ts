import { describeReading } from '../../checks/hardware/sensor-reading.ts';
import { componentThing, fanThing, isFan, sensorName, sensorThing } from '../../checks/hardware/servers.ts';
import { supplyStateText } from '../../checks/hardware/supplies.ts';
import type { FactsView } from '../../engine/insight.ts';
import { thingOf } from '../../model/things.ts';
import { type BmcFacts, bmcFacts } from '../../sources/bmc/facts.ts';
import type { StatelessItem } from './item.ts';

export function hardwareItems(facts: FactsView): ReadonlyMap<string, readonly StatelessItem[]> {
  const byMember = new Map<string, readonly StatelessItem[]>();
  for (const { facts: bmc, target } of facts.of(bmcFacts)) {
    const member = bmc.member || target;
    byMember.set(member, [
      ...supplyItems(bmc, member),
      ...fanItems(bmc, member),
      ...sensorItems(bmc, member),
      ...unhealthyItems(bmc, member),
    ]);
  }
  return byMember;
}

const supplyItems = ({ powerSupplies = [] }: Partial<BmcFacts>, member: string): StatelessItem[] =>
  powerSupplies.map((supply) => {
    const { formerly, id, inputWatts, name, place = '' } = supply;
    return {
      thing: thingOf('supply', member, id),
      kind: 'supply',
      label: formerly && /^\d+$/.test(place) ? `PSU ${place}` : name,
      name: `power supply ${name} of ${member}`,
      status: supplyStateText(supply),
      details: [['Input', inputWatts === undefined ? undefined : `${Math.round(inputWatts)} W`]],
    };
  });

const fanItems = ({ fans = [], powerOn }: Partial<BmcFacts>, member: string): StatelessItem[] =>
  fans
    .filter(({ health }) => health !== 'absent')
    .map((fan) => ({
      thing: fanThing(member, fan),
      kind: 'fan',
      label: fan.name,
      name: `fan ${sensorName(fan)} of ${member}`,
      status: powerOn === false || fan.supply?.isDown ? 'off' : (fan.health ?? (fan.hasSpeed ? 'ok' : 'unknown')),
    }));

/** Sensors other than fans are only drawn while they are beyond a limit. */
const sensorItems = (bmc: Partial<BmcFacts>, member: string): StatelessItem[] =>
  (bmc.faultySensors ?? [])
    .filter((sensor) => bmc.powerOn !== false && !isFan(bmc, sensor))
    .map((sensor) => ({
      thing: sensorThing(member, sensor),
      kind: 'component',
      label: sensor.name,
      name: `sensor ${sensorName(sensor)} of ${member}`,
      status: sensor.health,
      details: [
        ['Number', sensor.number],
        ['Reading', describeReading(sensor)],
      ],
    }));

/** Only unhealthy components are drawn, because a server has too many drives and memory modules to draw all. */
const unhealthyItems = ({ components = [] }: Partial<BmcFacts>, member: string): StatelessItem[] =>
  components
    .filter(({ health }) => health === 'warning' || health === 'critical')
    .map((component) => {
      const { health = '', id, kind, name, details = {} } = component;
      return {
        thing: componentThing(member, component),
        kind: 'component',
        label: name,
        name: `${kind} ${name} of ${member}`,
        status: health,
        details: [['Id', id], ...Object.entries(details)],
      };
    });
