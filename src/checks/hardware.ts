import type { FactsView } from '../engine/insight.ts';
import { viewCluster } from '../model/cluster-view.ts';
import { isInstalled, removedSupplies, reportsHealth } from '../model/redundancy/hardware.ts';
import { type BmcFacts, bmcFacts } from '../sources/bmc/facts.ts';
import { type Check, type CheckInput, defineCheck } from './check.ts';
import type { Fault } from './finding.ts';
import { isFaultState } from './sensor-states.ts';
import { thingId } from './things.ts';

type Supply = BmcFacts['powerSupplies'][number];
type Component = BmcFacts['components'][number];

interface Server {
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

interface ServerCheckOptions extends Pick<Check, 'name'> {
  /** Collectors without which the check reports `unknown`. List each in only one check, to report its failure once. */
  readonly needs?: readonly string[];
}

function checkServers(
  { name, needs: collectors = [] }: ServerCheckOptions,
  find: (server: Server, input: CheckInput) => readonly Omit<Fault, 'member'>[],
): Check {
  const needs = { source: bmcFacts, collectors, subject: 'the state of the hardware' };
  return defineCheck({ name, part: 'hardware', needs }, (input) =>
    serversOf(input.facts).flatMap((server) => {
      const { member } = server.bmc;
      return find(server, input).map((fault) => (member ? { ...fault, member } : fault));
    }),
  );
}

/** Reports power supplies whose `supplyStateText` is a key of `severities`. */
const checkSupplies = (options: ServerCheckOptions, severities: Readonly<Record<string, Fault['state']>>): Check =>
  checkServers(options, ({ bmc: { powerOn, powerSupplies = [] }, owner }) =>
    powerSupplies.flatMap((supply) => {
      const stateText = supplyStateText(supply);
      const state = severities[stateText];
      // Many BMCs do not report the state of power supplies while the server is off.
      if (state === undefined || (state === 'unknown' && powerOn === false)) return [];
      return [describeSupply(supply, owner, state, stateText)];
    }),
  );

const describeSupply = ({ id, name }: Supply, owner: string, state: Fault['state'], stateText: string) => ({
  state,
  thing: thingId('supply', owner, id),
  name: `${name} of ${owner}`,
  text: `power supply ${name} of ${owner} ${stateText}`,
});

/** The worst state of a power supply, as the end of a sentence about it. */
export function supplyStateText(supply: Supply): string {
  if (!isInstalled(supply)) return 'not installed';
  if (supply.hasFailed) return 'has failed';
  if (supply.isInputLost) return 'has no input power';
  if (supply.isInputOutOfRange) return 'has an input voltage out of its range';
  if (supply.hasConfigurationError) return 'does not match the others';
  if (supply.isFailurePredicted) return 'predicts its failure';
  if (supply.isOff) return 'is switched off';
  return reportsHealth(supply) ? 'works' : 'does not report whether it works';
}

const supplyIds = ({ bmc: { powerSupplies = [] }, owner }: Server): readonly string[] =>
  powerSupplies.map(({ id }) => thingId('supply', owner, id));

const fanIds = ({ bmc: { fans = [] }, owner }: Server): readonly string[] =>
  fans.map(({ name }) => thingId('fan', owner, name));

/** Ids of the fans or power supplies, as possible causes of a cooling or power fault. */
const fanOrSupplyIds = (server: Server, isCooling: boolean): readonly string[] =>
  isCooling ? fanIds(server) : supplyIds(server);

/** Power supplies and fans whose faults also make the component unhealthy. */
function listCausesOf({ id, kind }: Component, server: Server): readonly string[] {
  if (kind === 'redundancy') return fanOrSupplyIds(server, id.includes('.cooling.'));
  return isWholeSystem({ kind }) ? [...supplyIds(server), ...fanIds(server)] : [];
}

/** Reports the unhealthy components that `isReported` selects. */
const checkComponents = (
  options: ServerCheckOptions,
  isReported: (component: Component, unhealthy: readonly Component[]) => boolean,
): Check =>
  checkServers(options, (server) => {
    const { bmc, owner } = server;
    return (bmc.components ?? [])
      .filter(({ health }) => health === 'critical' || health === 'warning')
      .filter((component, _, unhealthy) => isReported(component, unhealthy))
      .map((component) => {
        const isCritical = component.health === 'critical';
        const name = `${component.name} of ${owner}`;
        const text = `${component.kind.replaceAll('_', ' ')} ${name} ${isCritical ? 'has failed' : 'has a warning'}`;
        return {
          state: isCritical ? 'broken' : 'degraded',
          thing: componentId(owner, component),
          name,
          text,
          possibleCauses: listCausesOf(component, server),
        };
      });
  });

export const componentId = (owner: string, { id, kind }: Pick<Component, 'id' | 'kind'>): string =>
  thingId('part', owner, kind, id);

/** Remaining fraction of a drive's rated write endurance. Same threshold as BmcDriveUnhealthy. */
const MIN_LIFE_LEFT_RATIO = 0.1;

/** Reports drives that are worn, but have no other fault. */
const findWornDrives = ({ bmc: { components = [] }, owner }: Server): readonly Omit<Fault, 'member'>[] =>
  components
    .filter(({ health, lifeLeftRatio = 1 }) => lifeLeftRatio < MIN_LIFE_LEFT_RATIO && (health ?? 'ok') === 'ok')
    .map((drive) => {
      const name = `${drive.name} of ${owner}`;
      const text = `drive ${name} has ${Math.round(100 * (drive.lifeLeftRatio ?? 0))} % of its rated writes left`;
      return { state: 'degraded', thing: componentId(owner, drive), name, text };
    });

/** The health of a system or chassis summarizes all components, so it is only reported if none of them is unhealthy. */
const isWholeSystem = ({ kind }: Pick<Component, 'kind'>): boolean => kind === 'system' || kind === 'chassis';

const HOUR_MS = 3_600_000;

/**
 * Reports a new event log entry for one hour. A hardware fault explains the entry, unless the fault began more than an
 * hour before it.
 */
const checkEventLog = (
  options: ServerCheckOptions,
  hasEntry: (bmc: Partial<BmcFacts>) => boolean | undefined,
  entryText: string,
): Check =>
  checkServers(options, (server, { nowMs, previousFindings = [] }) => {
    const { bmc, owner } = server;
    if (!hasEntry(bmc)) return [];
    const thing = thingId('sensors', owner);
    const text = `the BMC of ${owner} logged ${entryText} within the last hour`;
    const previous = previousFindings.find((finding) => finding.check === options.name && finding.thing === thing);
    const loggedMs = previous?.sinceMs ?? nowMs;
    const olderFaults = new Set(
      previousFindings.flatMap((finding) => (loggedMs - finding.sinceMs > HOUR_MS ? finding.thing : [])),
    );
    // Over IPMI, only events of memory, processors and buses are counted.
    const isIpmi = bmc.hasNewMemoryEvent !== undefined;
    const componentIds = (bmc.components ?? [])
      .filter(({ kind }) => !isIpmi || kind === 'memory' || kind === 'processor')
      .map((component) => componentId(owner, component));
    const redfishCauses = isIpmi ? [] : [...supplyIds(server), ...fanIds(server), thing];
    const possibleCauses = [...redfishCauses, ...componentIds].filter((id) => !olderFaults.has(id));
    return [{ state: 'degraded', thing, name: owner, text, possibleCauses }];
  });

export const hardwareChecks: readonly Check[] = [
  checkSupplies(
    { name: 'BmcPsuFailed', needs: ['power-supplies'] },
    {
      'has failed': 'broken',
      'does not match the others': 'degraded',
      'does not report whether it works': 'unknown',
    },
  ),
  checkSupplies(
    { name: 'BmcPsuInputLost' },
    {
      'has no input power': 'broken',
      'has an input voltage out of its range': 'degraded',
    },
  ),
  checkSupplies({ name: 'BmcPsuFailurePredicted' }, { 'predicts its failure': 'degraded' }),
  checkServers({ name: 'BmcPsuRemoved' }, ({ bmc, owner, target }, { hasSeen }) =>
    removedSupplies(bmc, target, hasSeen).map((supply) => describeSupply(supply, owner, 'degraded', 'was removed')),
  ),
  checkComponents({ name: 'BmcDriveUnhealthy', needs: ['components'] }, ({ kind }) => kind === 'drive'),
  checkServers({ name: 'BmcDriveUnhealthy' }, findWornDrives),
  checkComponents({ name: 'BmcMemoryErrors' }, ({ kind }) => kind === 'memory'),
  checkComponents(
    { name: 'BmcPartUnhealthy' },
    (component) => !isWholeSystem(component) && component.kind !== 'drive' && component.kind !== 'memory',
  ),
  checkComponents({ name: 'BmcSystemUnhealthy' }, (_, unhealthy) => unhealthy.every(isWholeSystem)),
  checkServers({ name: 'BmcChassisFault' }, (server) =>
    (server.bmc.chassisFaults ?? []).map((fault) => ({
      state: 'degraded',
      thing: thingId('chassis', server.owner, fault),
      name: server.owner,
      text: `${server.owner} reports a ${fault.replaceAll('_', ' ')} fault`,
      possibleCauses: /^(power|cooling)$/.test(fault) ? fanOrSupplyIds(server, fault === 'cooling') : [],
    })),
  ),
  checkServers({ name: 'BmcChassisFault' }, ({ bmc: { hasIntrusionSensor, isIntruded }, owner }) => {
    const text = `the chassis of ${owner} is or was open`;
    // If the BMC has an intrusion sensor, BmcSensorFault reports it.
    return isIntruded && !hasIntrusionSensor
      ? [{ state: 'degraded', thing: thingId('chassis', owner, 'intrusion'), name: owner, text }]
      : [];
  }),
  checkServers({ name: 'BmcSensorCritical', needs: ['sensors'] }, (server) => findSensorFaults(server, 'broken')),
  checkServers({ name: 'BmcSensorWarning' }, (server) => findSensorFaults(server, 'degraded')),
  checkServers({ name: 'BmcSensorFault' }, (server) => {
    const { bmc, owner } = server;
    return (bmc.sensorStates ?? []).flatMap(({ reportsPresence, number, sensor, states }) => {
      const faultState = states.find((state) => isFaultState(state, reportsPresence));
      if (faultState === undefined) return [];
      const name = `${sensor} of ${owner}`;
      const text = `${name} reports ${faultState.replaceAll('_', ' ')}`;
      // A redundancy sensor can also monitor memory. Fans and power supplies are not possible causes in that case.
      const { kind = '' } = bmc.redundancies?.find((redundancy) => redundancy.sensor === sensor) ?? {};
      const isCooling = kind === 'fan' || kind === 'cooling_device';
      const possibleCauses = isCooling || kind.startsWith('power_') ? fanOrSupplyIds(server, isCooling) : [];
      return [{ state: 'degraded', thing: thingId('sensors', owner, number), name, text, possibleCauses }];
    });
  }),
  checkEventLog({ name: 'BmcLogCritical' }, ({ hasNewCriticalEvent }) => hasNewCriticalEvent, 'a critical event'),
  // IPMI reports memory errors only in the event log.
  checkEventLog({ name: 'BmcMemoryErrors' }, ({ hasNewMemoryEvent }) => hasNewMemoryEvent, 'memory errors'),
  checkServers({ name: 'BmcPoweredOff', needs: ['chassis'] }, ({ bmc: { member = '', powerOn }, owner }, { facts }) => {
    const fields = { thing: thingId('server', owner), name: owner };
    if (powerOn === undefined) return [{ ...fields, state: 'unknown', text: `whether ${owner} has power is unknown` }];
    // A cluster member that is powered off is reported by the member checks instead.
    const isMember = viewCluster(facts).members?.some(({ name }) => name === member);
    if (powerOn || isMember) return [];
    return [{ ...fields, state: 'broken', text: `${owner} is powered off`, isOutOfService: true }];
  }),
];

/**
 * Reports each fan that has the given state. If no fan has it but the worst sensor does, reports one fault for the
 * server. Ignores servers that are off, because their fans and voltages are out of range.
 */
function findSensorFaults(
  { bmc: { fans = [], powerOn, worstSensorState }, owner }: Server,
  state: 'broken' | 'degraded',
) {
  if (powerOn === false) return [];
  const severityOf = (health: string | undefined) =>
    health === 'critical' || health === 'nonrecoverable' ? 'broken' : health === 'noncritical' ? 'degraded' : undefined;
  const stateText = state === 'broken' ? 'is critical' : 'is out of its range';
  const faultyFans = fans.filter(({ health }) => severityOf(health) === state);
  if (faultyFans.length > 0)
    return faultyFans.map(({ name }) => ({
      state,
      thing: thingId('fan', owner, name),
      name: `${name} of ${owner}`,
      text: `fan ${name} of ${owner} ${stateText}`,
    }));
  if (severityOf(worstSensorState) !== state) return [];
  return [{ state, thing: thingId('sensors', owner), name: owner, text: `a sensor of ${owner} ${stateText}` }];
}
