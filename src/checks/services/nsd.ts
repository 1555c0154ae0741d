import type { Service } from '../../config/services.ts';
import type { Thing } from '../../model/things.ts';
import { partOf } from '../../model/things.ts';
import { programThing } from '../../model/things-of-facts.ts';
import { nsdFacts } from '../../sources/nsd/facts.ts';
import { forEachTarget } from '../framework/check.ts';
import { defineFault, type FaultDefinition, findingsOfCheck, mutedWithMember } from '../framework/definition.ts';
import { ifItRepeats, untilItsAlert } from '../framework/delay-rules.ts';
import { measuredCheck } from '../framework/measured.ts';
import { dnsIdsOf } from './dns-servers.ts';
import { checkControlChannel, isOfOneProgram, memberAndDependenciesOf } from './programs.ts';

const nsdDown = defineFault({
  name: 'NsdDown',
  action: 'Restart NAME',
  delays: [ifItRepeats],
  metrics: ['nsd_up'],
  check: checkControlChannel('NSD', nsdFacts, dnsIdsOf),
  alert: {
    group: 'nsd',
    component: 'services',
    severity: 'warning',
    for: ['2m', 'longer than a restart, or the start of a container that was moved'],
    labels: mutedWithMember,
    thingLabels: ['project', 'name'],
    otherLabels: ['member'],
    isAboutReach: true,
    firesFor: findingsOfCheck('NsdDown', isOfOneProgram),
    dashboard: ['rackwatch-dns', 'Servers'],
  },
});

/** Placeholder for the target named `discovery`, which has no service and no zones. */
const noService: Service = { project: '', name: '', member: '' };

export const nsdZoneThing = (service: Service, zone: string): Thing => partOf(programThing('NSD', service), zone);

const nsdZoneFields = (service: Service, zone: string) => ({
  thing: nsdZoneThing(service, zone),
  name: `${zone} on ${service.name}`,
  labels: { project: service.project, name: service.name, zone },
  ...memberAndDependenciesOf(service),
});

const nsdCatalogInvalid = defineFault({
  name: 'NsdCatalogInvalid',
  action: 'Correct the catalog zone',
  check: {
    part: 'services',
    find: forEachTarget(nsdFacts, ({ invalidCatalogs = [], service = noService }) =>
      invalidCatalogs.map((zone) => ({
        ...nsdZoneFields(service, zone),
        state: 'degraded',
        text: `NSD in ${service.name} rejects the catalog zone ${zone}, so it neither adds nor removes zones`,
      })),
    ),
  },
  alert: {
    group: 'nsd',
    component: 'services',
    severity: 'warning',
    for: ['10m', 'the next version of the catalog may be valid'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-dns', 'Faults'],
  },
});

const nsdZoneExpired = defineFault({
  name: 'NsdZoneExpired',
  action: 'Restore the transfer of the zone(s) NAME',
  metrics: ['nsd_zone_state'],
  check: {
    part: 'services',
    find: forEachTarget(nsdFacts, ({ answers, expired = [], service = noService }) =>
      (answers ? expired : []).map((zone) => ({
        ...nsdZoneFields(service, zone),
        labels: { ...nsdZoneFields(service, zone).labels, state: 'expired' },
        state: 'degraded',
        plural: 'zones have expired',
        text: `${zone} has expired in ${service.name}`,
      })),
    ),
  },
  alert: {
    group: 'nsd',
    component: 'services',
    severity: 'warning',
    for: ['2m', 'short, because NSD has already failed to refresh the zone for days'],
    thingLabels: ['project', 'name', 'zone'],
    otherLabels: ['member', 'state'],
    dashboard: ['rackwatch-dns', 'Zones'],
  },
});

const nsdZoneNotRefreshed = defineFault({
  name: 'NsdZoneNotRefreshed',
  action: 'Check the primary server and the TSIG key of the zone(s) NAME',
  delays: [untilItsAlert],
  metrics: ['nsd_zone_state'],
  check: measuredCheck({
    part: 'services',
    source: nsdFacts,
    metrics: ['nsd_zone_state'],
    labels: ['project', 'name', 'member', 'zone', 'state'],
    isNeeded: (keys) => keys[4] === 'refreshing',
    find: (series) =>
      series.map(({ labels }) => ({
        ...nsdZoneFields(labels, labels.zone),
        state: 'degraded',
        text: `NSD in ${labels.name} cannot refresh the zone ${labels.zone}`,
        plural: 'zones cannot be refreshed',
        hint: 'It still answers with its current data, but only until the zone expires',
      })),
  }),
  alert: {
    group: 'nsd',
    component: 'services',
    severity: 'warning',
    for: ['1h', 'longer than a reboot of the primary server and some attempts after it'],
    thingLabels: ['project', 'name', 'zone'],
    otherLabels: ['member', 'state'],
    dashboard: ['rackwatch-dns', 'Zones'],
  },
});

export const nsdFaults: readonly FaultDefinition[] = [nsdDown, nsdCatalogInvalid, nsdZoneExpired, nsdZoneNotRefreshed];
