import type { ClusterPart } from '../../engine/cluster-part.ts';
import type { FactsView } from '../../engine/insight.ts';
import { describeDrive } from '../../model/hardware/drives/drives.ts';
import { isConnectivity } from '../../model/inventories/connectivity-things.ts';
import { instanceOfTarget } from '../../model/inventories/deleted-things.ts';
import { listMissingDrives } from '../../model/inventories/drive-things.ts';
import { STACK_MEMBER } from '../../model/inventories/switch-things.ts';
import type { KnownThing } from '../../model/inventories/things.ts';
import { currentList } from '../../model/known-list.ts';
import { thingId } from '../../model/things.ts';
import { instanceThing, missingThing } from '../../model/things-of-facts.ts';
import { cephFacts } from '../../sources/ceph/facts.ts';
import { networkOfExternalPort } from '../../sources/ovn/facts.ts';
import { defineFault, type FaultDefinition, mutedWithMember } from '../framework/definition.ts';
import { afterAChange, onlyFor } from '../framework/delay-rules.ts';
import { affectedNetwork, type Fault, ofMember } from '../framework/finding.ts';
import { describeStackMember } from '../network/stacks.ts';
import { partsOfSource } from './targets.ts';
import type { Causes } from './unreachable.ts';

const expectedMissing = defineFault({
  name: 'ExpectedMissing',
  action: 'Restore NAME, or accept the removal',
  inputs: ['drive-list'],
  delays: [onlyFor(([, , kind = '']) => ['gateway', 'link', 'target'].includes(kind), afterAChange)],
  check: {
    part: 'watching',
    find: ({ facts, missing, targets }) =>
      missing
        .filter((thing) => !isConnectivity(thing))
        .map((thing) => {
          const profile = targets.find(({ source }) => source === thing.source)?.profile;
          return {
            ...describeMissing(thing, profile && partsOfSource(profile)[0]),
            ...findCausesOfMissing(thing, facts),
            ...(thing.kind === 'drive' && describeMissingDrive(thing, missing, facts)),
            ...(thing.kind === STACK_MEMBER && describeStackMember(thing, facts)),
          };
        }),
  },
  alert: {
    group: 'rackwatch',
    component: 'rackwatch',
    severity: 'warning',
    for: ['15m', 'longer than any restart'],
    labels: mutedWithMember,
    thingLabels: ['source', 'target', 'kind', 'name'],
    otherLabels: ['member', 'maintenance'],
    dashboard: ['rackwatch-self', 'Expected but missing'],
  },
});

/** Turns `bgp_peer` into `BGP peer`. */
const nounOf = (kind: string): string =>
  kind
    .replaceAll('_', ' ')
    .replace(/^memory$/, 'memory module')
    .replace(/^(bgp|bfd|mds|osd|ospf|vrrp)\b/, (abbreviation) => abbreviation.toUpperCase());

function describeMissing(missing: KnownThing, part: ClusterPart | undefined): Fault {
  const { kind, member, name, target } = missing;
  const network = kind === 'gateway' ? missing.of?.name : undefined;
  const fullName = network ?? (target === '' ? name : `${name} of ${target}`);
  const title = target === 'cluster' ? (network ?? name) : fullName;
  const noun = nounOf(kind);
  return {
    state: 'degraded',
    thing: missingThing(missing),
    // Discovered targets, such as DNS servers, are missing while an evacuation has stopped their instances.
    labels: { source: missing.source, target, kind, name, maintenance: kind === 'target' ? 'expected' : '' },
    name: fullName,
    title,
    text: `the ${noun} ${network ? 'of ' : ''}${title} is gone`,
    plural: `${pluralOf(noun)} are gone`,
    ...ofMember(member),
    ...(network !== undefined && { affects: [affectedNetwork(network)] }),
    ...(part && { part }),
  };
}

function describeMissingDrive(thing: KnownThing, missing: readonly KnownThing[], facts: FactsView) {
  const missingOnServer = missing.filter(({ member }) => member === thing.member);
  const drive = listMissingDrives(missingOnServer, facts).find(({ known }) => known.includes(thing));
  return (
    drive && {
      part: 'hardware' as const,
      text: `the ${describeDrive(drive)} is gone`,
      possibleCauses: [drive.thing.id],
    }
  );
}

/** Returns the things whose faults can explain why this thing is missing. */
function findCausesOfMissing(thing: KnownThing, facts: FactsView): Partial<Causes> {
  const { kind, member = '' } = thing;
  if (kind === 'mds')
    return {
      possibleCauses: currentList(facts, cephFacts, 'filesystems').map((filesystem) =>
        thingId('filesystem', filesystem),
      ),
    };
  // bgpd registers the BFD sessions of its peers.
  if (kind === 'bfd_session') {
    const missing = missingThing({ ...thing, kind: 'daemon', name: 'bgpd' });
    return { possibleCauses: [missing.id, thingId('daemon', thing.target, 'bgpd')] };
  }
  if (kind === 'osd') return { possibleCauses: [thingId('osd', thing.name)] };
  if (kind === 'gateway') return { possibleCauses: [thingId('gateway', networkOfExternalPort(thing.name) ?? '')] };
  // ovn-controller removes its chassis when it stops.
  if (kind === 'chassis') return { possibleCauses: [thingId('controller', member)] };
  // The target of a service disappears when its instance stops.
  const instance = instanceOfTarget(thing);
  return instance ? { dependsOn: [instanceThing(instance).id] } : {};
}

function pluralOf(noun: string): string {
  if (/(sis|MDS)$/.test(noun)) return noun;
  return /y$/.test(noun) ? noun.replace(/y$/, 'ies') : /s$/.test(noun) ? `${noun}es` : `${noun}s`;
}

export const expectationFaults: readonly FaultDefinition[] = [expectedMissing];
