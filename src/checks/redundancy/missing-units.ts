import type { ClusterPart } from '../../engine/cluster-part.ts';
import { familyTitle } from '../../engine/units.ts';
import type { RedundancyRow, ServiceRow } from '../../model/redundancy/services/rows.ts';
import { toleratedFailures } from '../../model/redundancy/services/rows.ts';
import type { Component } from '../../model/redundancy/services/service.ts';
import { allAddressesOf } from '../../model/routing/prefix.ts';
import { partOf, thingOf } from '../../model/things.ts';
import type { CheckInput, Find } from '../framework/check.ts';
import type { SelectFindings } from '../framework/definition.ts';
import { withLabels } from '../framework/definition.ts';
import type { NamedFault } from '../framework/finding.ts';
import { enumerate, type Fault, type Finding, indexByThing, type Labels, memberSuffix } from '../framework/finding.ts';
import { oneOf } from '../framework/pattern.ts';
import { explainMissingUnits } from './explain-units.ts';

/** Components that each server has for itself. */
export const perServerComponents = oneOf('psu', 'fan', 'bond_leg', 'mesh_link');

interface ComponentProfile {
  readonly part: ClusterPart;
  /** The noun for one redundant unit in messages. */
  readonly unit: string;
  /** Only set if the plural is irregular. */
  readonly unitPlural?: string;
  /** The outage if there are too few units. @param names those of the services, such as address families */
  readonly outage?: (names: readonly string[]) => Pick<Fault, 'brief' | 'affectsAll' | 'cuts' | 'cutsOnly'>;
}

const noQuorum = (database: string) => () => ({ brief: `${database} has no quorum` });

const profiles: Readonly<Record<Component, ComponentProfile>> = {
  psu: { part: 'hardware', unit: 'power supply', unitPlural: 'power supplies' },
  fan: { part: 'hardware', unit: 'fan' },
  bond_leg: { part: 'network', unit: 'bond leg' },
  mesh_link: { part: 'network', unit: 'mesh link' },
  switch: { part: 'network', unit: 'switch', unitPlural: 'switches' },
  ceph_mon: {
    part: 'storage',
    unit: 'Ceph monitor',
    outage: () => ({ brief: 'Ceph has no quorum', affectsAll: true, cuts: 'monitors' }),
  },
  ceph_mgr: { part: 'storage', unit: 'Ceph manager' },
  ceph_mds: { part: 'storage', unit: 'MDS', unitPlural: 'MDS' },
  ceph_osd_host: { part: 'storage', unit: 'OSD host' },
  ovn_nb: {
    part: 'network',
    unit: 'northbound database server',
    outage: noQuorum("OVN's northbound database"),
  },
  ovn_sb: {
    part: 'network',
    unit: 'southbound database server',
    outage: noQuorum("OVN's southbound database"),
  },
  ovn_northd: { part: 'network', unit: 'ovn-northd', unitPlural: 'ovn-northd' },
  ovn_gateway: {
    part: 'network',
    unit: 'gateway chassis',
    unitPlural: 'gateway chassis',
    outage: (networks) => ({ cuts: 'gateway', cutsOnly: networks }),
  },
  lxd_voter: { part: 'members', unit: 'database voter', outage: noQuorum('the database of the cluster') },
  vrrp_backup: { part: 'routing', unit: 'VRRP router' },
  bgp_transit: {
    part: 'routing',
    unit: 'transit peer',
    outage: (names) => ({
      brief: `the cluster has no internet access (${familyTitle(enumerate(names))})`,
      affectsAll: true,
      cuts: 'providers',
      cutsOnly: names.map(allAddressesOf),
    }),
  },
  anycast_origin: { part: 'routing', unit: 'anycast origin' },
  backend: { part: 'services', unit: 'server of a backend', unitPlural: 'servers of a backend' },
};

export const unitName = (component: Component): string => profiles[component].unit;

/**
 * Reports components that have fewer working units than the minimum. A component that meets the minimum but has fewer
 * units than expected is only reported if no other finding explains the missing units. Components of the same kind and
 * with the same counts, such as the gateways of all networks, share a finding. Components with a known cause are
 * grouped separately from those without one.
 */
export function redundancyFindings(rows: readonly ServiceRow[], findings: readonly Finding[]): readonly NamedFault[] {
  const findingsAbout = indexByThing(findings);
  const groups = new Map<string, Group>();
  for (const row of rows) {
    const isBelowMinimum = toleratedFailures(row) < 0;
    if (row.current >= row.expected && !isBelowMinimum) continue;
    const { explaining, unitsInDoubt } = explainMissingUnits(row.service, findingsAbout);
    if (!isBelowMinimum && explaining.length > 0) continue;
    const causeIds = explaining
      .filter(({ isUnconfirmed, state }) => state !== 'unknown' || isUnconfirmed)
      .map(({ thing }) => thing);
    const isUnknown = row.current + unitsInDoubt >= row.minimum;
    const { component, current, expected, member = '', minimum } = row;
    const key = [component, member, current, expected, minimum, isUnknown, causeIds.length > 0].join(' ');
    const group = groups.get(key) ?? { rows: [], causeIds: [], isUnknown };
    groups.set(key, group);
    group.rows.push(row);
    group.causeIds.push(...causeIds);
  }
  const groupFindings = [...groups.values()].map((group) => ({ group, finding: describeGroup(group) }));
  const keys = groupFindings.map(({ finding }) => `${finding.check} ${finding.thing.id}`);
  return groupFindings.map(({ finding, group }) => {
    const isDuplicateKey = keys.filter((key) => key === `${finding.check} ${finding.thing.id}`).length > 1;
    return isDuplicateKey
      ? { ...finding, thing: partOf(finding.thing, ...namesOf(group).toSorted().slice(0, 1)) }
      : finding;
  });
}

const labelsOfRow = ({ component, member, name }: RedundancyRow): Labels => ({ part: component, member, name });

/** Selects the faults of single units, which leave no finding about the redundancy of their component. */
export const faultsOfUnits: SelectFindings = (findings, { rows }) => {
  const findingsAbout = indexByThing(findings);
  return rows
    .filter(({ current, expected }) => current < expected)
    .flatMap((row) =>
      explainMissingUnits(row.service, findingsAbout).explaining.map((finding) => ({
        ...finding,
        labels: labelsOfRow(row),
      })),
    );
};

/** Selects findings of RedundancyBelowMinimum. `relabel` returns the labels in the other alert, if it reports them. */
export const belowMinimum =
  (relabel: (labels: Labels) => Labels | undefined): SelectFindings =>
  (findings) =>
    withLabels(
      findings.filter(({ check }) => check === 'RedundancyBelowMinimum'),
      relabel,
    );

/** Selects the faults after which the next one is an outage. The parts of one server have alerts that name the unit. */
export const withoutSpareUnit: SelectFindings = (findings, input) => {
  const rows = input.rows.filter((row) => toleratedFailures(row) === 0 && !perServerComponents.matches(row.component));
  const exhausted = new Set(rows.map(({ component, name }) => `${component} ${name}`));
  const own = findings.filter(({ check }) => check === 'RedundancyExhausted');
  return [
    ...withLabels(own, (labels) => (exhausted.has(`${labels['part']} ${labels['name']}`) ? labels : undefined)),
    ...faultsOfUnits(findings, { ...input, rows }),
  ];
};

/** Whether a service with several units has no row, such as a quorum while its members can't be listed. */
export const isUncounted = ({ name = '', part }: Labels, { services }: CheckInput): boolean =>
  services.all.some((one) => one.of.component === part && (one.name ?? '') === name && one.units.length > 1) &&
  !services.rows.some((row) => row.component === part && (row.name ?? '') === name);

interface Group {
  readonly rows: ServiceRow[];
  /** Things whose faults explain the missing units. */
  readonly causeIds: string[];
  readonly isUnknown: boolean;
}

const namesOf = ({ rows }: Group): readonly string[] => rows.flatMap(({ name }) => name ?? []);

function describeGroup(group: Group): NamedFault {
  const { causeIds, isUnknown, rows } = group;
  const first = rows[0] as ServiceRow;
  const { component, member } = first;
  const names = namesOf(group);
  const titles = rows.flatMap(({ name, title = name }) => title ?? []);
  // A failed bond is not an outage by itself, because the member can have other links.
  const isBroken = toleratedFailures(first) < 0 && component !== 'bond_leg';
  const idSegments = [component, ...(member === undefined ? [] : [member]), ...(names.length === 1 ? names : [])];
  const hint = causeIds.length === 0 && rows.find(({ service }) => service.hint)?.service.hint;
  return {
    check: isBroken ? 'RedundancyBelowMinimum' : 'RedundancyExhausted',
    part: profiles[component].part,
    state: !isBroken ? 'degraded' : isUnknown ? 'unknown' : 'broken',
    thing: thingOf('redundancy', ...idSegments),
    name: [component, member, titles.length === 1 ? titles[0] : undefined]
      .filter((segment) => segment !== undefined)
      .join(' '),
    labels: rows.map(labelsOfRow),
    items: names,
    text: describeRow(first, titles),
    ...(hint && { hint }),
    missingVoters: isBroken ? missingVoters(first) : undefined,
    ...(isBroken && !isUnknown && profiles[component].outage?.(names)),
    possibleCauses: causeIds,
    ...(member === undefined ? {} : { member }),
  };
}

function missingVoters({ service }: ServiceRow): readonly string[] | undefined {
  if (service.of.condition?.kind !== 'quorum') return undefined;
  return service.units
    .filter(({ isReachable, works }) => !works && !isReachable)
    .map(({ host, name }) => host.member ?? name);
}

function describeRow(
  { component, current, expected, member, minimum }: RedundancyRow,
  names: readonly string[],
): string {
  const { unit, unitPlural = `${unit}s` } = profiles[component];
  const minimumSuffix = current < minimum ? ` (${minimum} needed)` : '';
  const namesSuffix = names.length > 0 ? ` for ${enumerate(names)}` : '';
  const counts = `${current} of ${expected} ${expected === 1 ? unit : unitPlural} ${current === 1 ? 'works' : 'work'}`;
  return `${counts}${minimumSuffix}${namesSuffix}${memberSuffix(member)}`;
}

/** Must run after all other checks, because it only reports failed units that they have not found. */
export const findMissingUnits: Find = ({ check, findings, rows }) =>
  redundancyFindings(rows, findings).filter((finding) => finding.check === check);
