import { describeReading } from '../../checks/hardware/sensor-reading.ts';
import { componentId, fanId, isFan, sensorId } from '../../checks/hardware/servers.ts';
import { supplyStateText } from '../../checks/hardware/supplies.ts';
import { thingId } from '../../checks/things.ts';
import type { FactsView } from '../../engine/insight.ts';
import { type BmcFacts, bmcFacts } from '../../sources/bmc/facts.ts';
import type { StatelessItem } from './item.ts';

export function hardwareItems(facts: FactsView): ReadonlyMap<string, readonly StatelessItem[]> {
  const byMember = new Map<string, readonly StatelessItem[]>();
  for (const { facts: bmc, target } of facts.of(bmcFacts)) {
    const member = bmc.member || target;
    const owner = { member, target: thingId('target', 'bmc', target) };
    byMember.set(member, [
      ...supplyItems(bmc, owner),
      ...fanItems(bmc, owner),
      ...sensorItems(bmc, owner),
      ...unhealthyItems(bmc, owner),
    ]);
  }
  return byMember;
}

/** The server that contains the hardware, and the id of its BMC target. */
interface Owner {
  readonly member: string;
  readonly target: string;
}

const supplyItems = ({ powerSupplies = [] }: Partial<BmcFacts>, { member, target }: Owner): StatelessItem[] =>
  powerSupplies.map((supply, index) => {
    const { id, inputWatts, name } = supply;
    // Some vendors use the same name for all supplies.
    const isNameShared = powerSupplies.some((other) => other !== supply && other.name === name);
    return {
      id: thingId('supply', member, id),
      kind: 'supply',
      target,
      label: isNameShared ? `PSU ${index + 1}` : name,
      name: `power supply ${isNameShared ? `${name} ${id}` : name} of ${member}`,
      status: supplyStateText(supply),
      details: [['Input', inputWatts === undefined ? undefined : `${Math.round(inputWatts)} W`]],
    };
  });

const fanItems = ({ fans = [], powerOn }: Partial<BmcFacts>, { member, target }: Owner): StatelessItem[] =>
  fans
    .filter(({ health }) => health !== 'absent')
    .map(({ health, name, number, hasSpeed }) => ({
      id: fanId({ bmc: { fans }, owner: member }, { name, number }),
      kind: 'fan',
      label: name,
      name: `fan ${name} of ${member}`,
      target,
      status: powerOn === false ? 'off' : (health ?? (hasSpeed ? 'ok' : 'unknown')),
    }));

/** Sensors other than fans are only drawn while they are beyond a limit. */
const sensorItems = (bmc: Partial<BmcFacts>, { member, target }: Owner): StatelessItem[] =>
  (bmc.faultySensors ?? [])
    .filter((sensor) => bmc.powerOn !== false && !isFan(bmc, sensor))
    .map((sensor) => ({
      id: sensorId(member, sensor),
      kind: 'component',
      label: sensor.name,
      name: `sensor ${sensor.name} of ${member}`,
      status: sensor.health,
      details: [
        ['Number', sensor.number],
        ['Reading', describeReading(sensor)],
      ],
      target,
    }));

/** Only unhealthy components are drawn, because a server has too many drives and memory modules to draw all. */
const unhealthyItems = ({ components = [] }: Partial<BmcFacts>, { member, target }: Owner): StatelessItem[] =>
  components
    .filter(({ health }) => health === 'warning' || health === 'critical')
    .map((component) => {
      const { health = '', id, kind, name, details = {} } = component;
      return {
        id: componentId(member, component),
        kind: 'component',
        label: name,
        name: `${kind} ${name} of ${member}`,
        status: health,
        details: [['Id', id], ...Object.entries(details)],
        target,
      };
    });
