import type { Service } from '../../config/services.ts';
import type { Thing } from '../../model/things.ts';
import { partOf } from '../../model/things.ts';
import { programThing } from '../../model/things-of-facts.ts';
import { nsdFacts } from '../../sources/nsd/facts.ts';
import { forEachTarget } from '../framework/check.ts';
import {
  defineFault,
  type FaultDefinition,
  findingsOfCheck,
  findingsOfChecks,
  mutedWithMember,
} from '../framework/definition.ts';
import { ifItRepeats } from '../framework/delay-rules.ts';
import { held } from '../framework/recordings.ts';
import { delay, promql, template } from '../framework/template.ts';
import { dnsIdsOf } from './dns-servers.ts';
import { checkControlChannel, isOfOneProgram, memberAndDependenciesOf } from './programs.ts';

const nsdDown = defineFault({
  name: 'NsdDown',
  action: 'Restart NAME',
  delays: [ifItRepeats],
  metrics: ['nsd_up'],
  check: checkControlChannel('NSD', nsdFacts, dnsIdsOf),
  alert: {
    file: 'nsd',
    component: 'services',
    severity: 'warning',
    for: ['2m', 'longer than a restart, or the start of a container that was moved'],
    labels: mutedWithMember,
    thingLabels: ['project', 'name'],
    otherLabels: ['member'],
    isAboutReach: true,
    firesFor: findingsOfCheck('NsdDown', isOfOneProgram),
    summary: 'NSD in {{ $labels.name }} does not answer its control channel',
    description: template`
      {{ $labels.name }}{{ with $labels.member }} on {{ . }}{{ end }} runs, but NSD in it has stopped, or its process
      for zone transfers hangs. In the latter case it still answers with its current zones, but gets no updates. Run
      nsd-control status in the instance to see which.
    `,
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
    file: 'nsd',
    component: 'services',
    severity: 'warning',
    for: ['10m', 'the next version of the catalog may be valid'],
    labels: mutedWithMember,
    summary: 'NSD rejects a catalog zone: {{ $labels.name }}',
    description: template`
      The server neither adds new zones nor removes old ones until the catalog is valid. It still answers the zones that
      it has. nsd-control zonestatus shows the reason.
    `,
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
    file: 'nsd',
    component: 'services',
    severity: 'warning',
    for: ['2m', 'short, because NSD has already failed to refresh the zone for days'],
    thingLabels: ['project', 'name', 'zone'],
    otherLabels: ['member', 'state'],
    summary: 'Zone {{ $labels.zone }} has expired in {{ $labels.name }}',
    description: template`
      NSD in {{ $labels.name }} answers {{ $labels.zone }} with SERVFAIL, because it has not reached the primary server
      before the zone expired. Resolvers use the other servers until the zone expires there as well. Check the
      connection to the primary server.
    `,
    dashboard: ['rackwatch-dns', 'Zones'],
  },
});

const nsdZoneNotRefreshed = defineFault({
  name: 'NsdZoneNotRefreshed',
  alert: {
    file: 'nsd',
    component: 'services',
    severity: 'warning',
    expr: promql`${held('nsd_zone_state')}{state="refreshing"} == 1`,
    for: ['1h', 'longer than a reboot of the primary server and some attempts after it'],
    thingLabels: ['project', 'name', 'zone'],
    reports: findingsOfChecks('NsdZoneExpired'),
    summary: 'NSD in {{ $labels.name }} cannot refresh {{ $labels.zone }}',
    description: template`
      The primary server of {{ $labels.zone }} has not responded to NSD in {{ $labels.name }} for ${delay}. NSD still
      answers with its current data, but only until the zone expires. Run nsd-control zonestatus in the instance, then
      check the connection to the primary server, and the TSIG key of the transfer.
    `,
    dashboard: ['rackwatch-dns', 'Zones'],
  },
});

export const nsdFaults: readonly FaultDefinition[] = [nsdDown, nsdCatalogInvalid, nsdZoneExpired, nsdZoneNotRefreshed];
