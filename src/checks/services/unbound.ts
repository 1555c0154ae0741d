import { percent } from '../../engine/units.ts';
import { thingId } from '../../model/things.ts';
import { programThing } from '../../model/things-of-facts.ts';
import { unboundFacts } from '../../sources/unbound/facts.ts';
import { defineFault, type FaultDefinition, findingsOfCheck, mutedWithMember } from '../framework/definition.ts';
import { ifItRepeats, untilItsAlert } from '../framework/delay-rules.ts';
import type { Fault } from '../framework/finding.ts';
import { countLimit, ratioLimit } from '../framework/limit.ts';
import { groupSeries, measuredCheck, totalRateOf } from '../framework/measured.ts';
import { dnsIdsOf } from './dns-servers.ts';
import { checkControlChannel, isOfOneProgram, memberAndDependenciesOf } from './programs.ts';

const unboundDown = defineFault({
  name: 'UnboundDown',
  action: 'Restart NAME',
  delays: [ifItRepeats],
  metrics: ['unbound_up'],
  check: checkControlChannel('unbound', unboundFacts, dnsIdsOf),
  alert: {
    group: 'unbound',
    component: 'services',
    severity: 'warning',
    for: ['2m', 'longer than a restart, or the start of a container that was moved'],
    labels: mutedWithMember,
    thingLabels: ['project', 'name'],
    otherLabels: ['member'],
    isAboutReach: true,
    firesFor: findingsOfCheck('UnboundDown', isOfOneProgram),
    dashboard: ['rackwatch-dns', 'Servers'],
  },
});

/** A resolver that cannot reach other servers also drops queries, and answers with SERVFAIL. */
const resolverFields = ({ member, name, project }: Readonly<Record<'project' | 'name' | 'member', string>>) => ({
  state: 'degraded' as const,
  thing: programThing('unbound', { project, name }),
  name: `unbound in ${name}`,
  labels: { project, name },
  possibleCauses: [thingId('dns', 'resolver', project, name)],
  ...memberAndDependenciesOf({ member, name, project }),
});

const dropCounters = [
  'unbound_request_list_exceeded_total',
  'unbound_request_list_overwritten_total',
  'unbound_queries_discard_timeout_total',
  'unbound_queries_wait_limit_total',
  'unbound_queries_replyaddr_limit_total',
  'unbound_queries_ip_ratelimited_total',
  'unbound_queries_timed_out_total',
];

const unboundQueriesDropped = defineFault({
  name: 'UnboundQueriesDropped',
  action: 'Check the internet access and the limits of NAME',
  delays: [untilItsAlert],
  metrics: dropCounters,
  check: measuredCheck({
    part: 'services',
    source: unboundFacts,
    metrics: dropCounters,
    labels: ['project', 'name', 'member', 'thread'],
    windowMinutes: 5,
    find: (series) =>
      groupSeries(series, 'project', 'name')
        .filter((own) => totalRateOf(own) > 0)
        .map(([{ labels }]) => ({ ...resolverFields(labels), text: `unbound in ${labels.name} drops queries` })),
  }),
  alert: {
    group: 'unbound',
    component: 'services',
    severity: 'warning',
    for: ['5m', 'ignores the peak after a restart with an empty cache'],
    thingLabels: ['project', 'name'],
    otherLabels: ['member'],
    dashboard: ['rackwatch-dns', 'Dropped queries'],
  },
});

const maxFailures = ratioLimit(0.1, 'Responses of unbound with SERVFAIL, as a ratio.');

const minQueries = countLimit(0.2, 'Queries per second below which these failures are ignored.');

const unboundServfail = defineFault({
  name: 'UnboundServfail',
  action: 'Check the internet access of NAME, and look for invalid signatures',
  stableText: 'many responses of NAME are failures',
  subject: 'error rates of services',
  limit: maxFailures,
  otherLimits: { min_rate: minQueries },
  delays: [untilItsAlert],
  metrics: ['unbound_answer_rcodes_total'],
  check: measuredCheck({
    part: 'services',
    source: unboundFacts,
    metrics: ['unbound_answer_rcodes_total'],
    labels: ['project', 'name', 'member', 'rcode'],
    windowMinutes: 10,
    find: (series, { limits }) =>
      groupSeries(series, 'project', 'name').flatMap((own): Fault | [] => {
        const total = totalRateOf(own);
        const ratio = totalRateOf(own.filter(({ labels }) => labels.rcode === 'SERVFAIL')) / total;
        // With few queries, a single failure would give a high ratio.
        if (total <= limits.of(minQueries) || ratio <= limits.of(maxFailures)) return [];
        const fields = resolverFields(own[0].labels);
        return { ...fields, value: ratio, text: `${percent(ratio)} of the responses of ${fields.name} are failures` };
      }),
  }),
  alert: {
    group: 'unbound',
    component: 'services',
    severity: 'warning',
    for: ['10m', 'clients may repeat queries for one broken domain'],
    thingLabels: ['project', 'name'],
    otherLabels: ['member'],
    dashboard: ['rackwatch-dns', 'SERVFAIL rate'],
  },
});

export const unboundFaults: readonly FaultDefinition[] = [unboundDown, unboundQueriesDropped, unboundServfail];
