import type { FaultName } from '../../engine/fault-names.ts';
import type { FactsView } from '../../engine/insight.ts';
import { listMissingDrives } from '../../model/inventories/drive-things.ts';
import type { Thing } from '../../model/things.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { type BmcFacts, bmcFacts, type FaultySensor, isPartOf, isUnhealthy } from '../../sources/bmc/facts.ts';
import type { CheckContext, Find, RequiredCollectors } from '../framework/check.ts';
import { type Fault, type Labels, severityItems } from '../framework/finding.ts';

type Component = BmcFacts['components'][number];

export interface Server {
  readonly bmc: Partial<BmcFacts>;
  readonly target: string;
  /** Name of the server in ids and messages: its member name, or the target name if it is not a cluster member. */
  readonly owner: string;
}

/** Servers whose BMC answers. */
const serversOf = (facts: FactsView): readonly Server[] =>
  facts
    .of(bmcFacts)
    .flatMap(({ facts: bmc, target, up }) =>
      up && bmc.reachable !== false ? [{ bmc, target, owner: bmc.member || target }] : [],
    );

export const supplyIds = ({ bmc: { powerSupplies = [] }, owner }: Server): readonly string[] =>
  powerSupplies.map(({ id }) => thingId('supply', owner, id));

type Sensor = Pick<FaultySensor, 'name' | 'number' | 'shared'>;

/** Adds the number if other sensors have the same name. */
export const sensorName = ({ name, number, shared }: Sensor): string => (shared?.name ? `${name} (${number})` : name);

/** The ids of the supplies that a sensor may belong to. */
export const suppliesOfSensor = (owner: string, { supply }: Pick<FaultySensor, 'supply'>): readonly string[] =>
  (supply?.ids ?? []).map((id) => thingId('supply', owner, id));

/** The id only has the number if several fans have the name. */
export const fanThing = (owner: string, { name, number, shared }: Sensor): Thing =>
  shared?.fanName ? thingOf('fan', owner, name, number) : thingOf('fan', owner, name);

export const fanIds = ({ bmc: { fans = [] }, owner }: Server): readonly string[] =>
  fans.map((fan) => fanThing(owner, fan).id);

/** A fan that has stopped with its supply has no finding, so the supply stands for it. */
function coolingIds(server: Server): readonly string[] {
  const unpowered = (server.bmc.fans ?? []).filter(({ supply }) => supply?.isDown);
  return [...fanIds(server), ...unpowered.flatMap((fan) => suppliesOfSensor(server.owner, fan))];
}

export const isFan = ({ fans = [] }: Partial<BmcFacts>, { name, number }: Sensor): boolean =>
  fans.some((fan) => fan.name === name && fan.number === number);

/** For sensors other than fans. Redfish numbers each kind of sensor separately, so the id needs the name as well. */
export const sensorThing = (owner: string, { name, number }: Sensor): Thing => thingOf('sensor', owner, name, number);

/** For any sensor with a reading. */
export const fanOrSensorThing = (bmc: Partial<BmcFacts>, owner: string, sensor: Sensor): Thing => {
  const fan = bmc.fans?.find(({ name, number }) => name === sensor.name && number === sensor.number);
  return fan ? fanThing(owner, fan) : sensorThing(owner, sensor);
};

/** The sensors of dead power supplies. They have no finding, but are not known to work. */
export const listUnpoweredThings = (facts: FactsView): readonly Thing[] =>
  serversOf(facts).flatMap(({ bmc, owner }) =>
    (bmc.unpoweredSensors ?? []).map((sensor) => fanOrSensorThing(bmc, owner, sensor)),
  );

/** Ids of the fans or power supplies, as possible causes of a cooling or power fault. */
export const fanOrSupplyIds = (server: Server, isCooling: boolean): readonly string[] =>
  isCooling ? coolingIds(server) : supplyIds(server);

/** Things whose faults also make the component unhealthy. */
function listCausesOf(component: Component, server: Server, { missing }: CheckContext): readonly string[] {
  const { id, kind } = component;
  const { bmc, owner } = server;
  const gone = listMissingDrives(missing).filter(({ member }) => member === owner);
  if (kind === 'redundancy') return fanOrSupplyIds(server, id.includes('.cooling.'));
  if (!isWholeSystem({ kind }))
    return [
      ...gone
        .filter(({ partId = '' }) => isPartOf(component, { kind: 'drive', id: partId }))
        .map(({ thing }) => thing.id),
      ...(bmc.components ?? [])
        .filter((part) => isUnhealthy(part) && isPartOf(component, part))
        .map((part) => componentThing(owner, part).id),
    ];
  const sensors = (bmc.faultySensors ?? []).map((sensor) => sensorThing(owner, sensor).id);
  const systems = kind === 'chassis' ? (bmc.components ?? []).filter((other) => other.kind === 'system') : [];
  return [
    ...supplyIds(server),
    ...fanIds(server),
    ...sensors,
    ...gone.map(({ thing }) => thing.id),
    ...systems.map((system) => componentThing(owner, system).id),
  ];
}

/** Reports the unhealthy components that `isReported` selects. */
export const findUnhealthyComponents = (
  isReported: (component: Component, unhealthy: readonly Component[]) => boolean,
): Find =>
  forEachServer((server, input) => {
    const { bmc, owner } = server;
    return (bmc.components ?? [])
      .filter(({ health }) => health === 'critical' || health === 'warning')
      .filter((component, _, unhealthy) => isReported(component, unhealthy))
      .map((component) => {
        const isCritical = component.health === 'critical';
        const name = `${component.name} of ${owner}`;
        const failure = isWholeSystem(component) ? 'reports critical health' : 'has failed';
        const text = `${component.kind.replaceAll('_', ' ')} ${name} ${isCritical ? failure : 'has a warning'}`;
        return {
          state: 'degraded',
          items: severityItems(isCritical),
          ...identifyComponent(owner, component, input.check),
          labels: componentLabels(component),
          name,
          text,
          possibleCauses: listCausesOf(component, server, input),
        };
      });
  });

export const componentThing = (owner: string, { id, kind }: Pick<Component, 'id' | 'kind'>): Thing =>
  thingOf('part', owner, kind, id);

export function identifyComponent(
  owner: string,
  component: Component,
  check: FaultName,
): Pick<Fault, 'thing' | 'formerId'> {
  const { formerly = component, id, kind } = component;
  const thing = componentThing(owner, component);
  if (formerly.id === id) return { thing };
  return { thing, formerId: { check, thing: componentThing(owner, { kind, id: formerly.id }).id } };
}

/** A part whose id stood for several parts in releases up to 0.8. */
export interface SplitThing {
  readonly thing: string;
  readonly formerThing: string;
  /** The name that its findings had. */
  readonly formerName: string;
}

export function listSplitThings(facts: FactsView): readonly SplitThing[] {
  const things: SplitThing[] = [];
  for (const { bmc, owner } of serversOf(facts))
    for (const { formerly, id, kind } of [...(bmc.powerSupplies ?? []), ...(bmc.components ?? [])]) {
      if (!formerly || formerly.id === id) continue;
      const idOf = (partId: string) => (kind ? thingId('part', owner, kind, partId) : thingId('supply', owner, partId));
      things.push({ thing: idOf(id), formerThing: idOf(formerly.id), formerName: `${formerly.name} of ${owner}` });
    }
  return things;
}

/** The health of a system or chassis summarizes all components, so it is only reported if none of them is unhealthy. */
export const isWholeSystem = ({ kind }: Pick<Component, 'kind'>): boolean => kind === 'system' || kind === 'chassis';

/** List each collector in only one check, to report its failure once. */
export const needsBmc = (collector: string): RequiredCollectors => ({
  source: bmcFacts,
  collectors: [collector],
  subject: 'the state of the hardware',
  needsAllRights: true,
});

export const forEachServer =
  (find: (server: Server, input: CheckContext) => readonly Omit<Fault, 'member'>[]): Find =>
  (input) =>
    serversOf(input.facts).flatMap((server) => {
      const { member } = server.bmc;
      return find(server, input).map((fault) => (member ? { ...fault, member } : fault));
    });

/** The label that has the name of a component in the metric of its health, if it is not called like its kind. */
const nameLabels: Readonly<Record<string, string>> = {
  memory: 'module',
  pcie_device: 'device',
  network_adapter: 'adapter',
};

export const componentLabels = ({ id, kind, name }: Component): Labels => ({ id, [nameLabels[kind] ?? kind]: name });
