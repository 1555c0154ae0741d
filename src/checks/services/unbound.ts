import { unboundFacts } from '../../sources/unbound/facts.ts';
import {
  defineFault,
  type FaultDefinition,
  findingsOfCheck,
  findingsOfChecks,
  mutedWithMember,
} from '../framework/definition.ts';
import { ifItRepeats } from '../framework/delay-rules.ts';
import { countLimit, ratioLimit } from '../framework/limit.ts';
import { held, heldAs, recorded } from '../framework/recordings.ts';
import { cluster, promql, template } from '../framework/template.ts';
import { dnsIdsOf } from './dns-servers.ts';
import { checkControlChannel, isOfOneProgram } from './programs.ts';

const unboundDown = defineFault({
  name: 'UnboundDown',
  action: 'Restart NAME',
  delays: [ifItRepeats],
  metrics: ['unbound_up'],
  check: checkControlChannel('unbound', unboundFacts, dnsIdsOf),
  alert: {
    file: 'unbound',
    component: 'services',
    severity: 'warning',
    for: ['2m', 'longer than a restart, or the start of a container that was moved'],
    labels: mutedWithMember,
    thingLabels: ['project', 'name'],
    otherLabels: ['member'],
    isAboutReach: true,
    firesFor: findingsOfCheck('UnboundDown', isOfOneProgram),
    summary: 'unbound in {{ $labels.name }} does not answer its control channel',
    description: template`
      {{ $labels.name }}{{ with $labels.member }} on {{ . }}{{ end }} runs, but unbound in it has stopped or hangs. If
      its control channel hangs, it does not answer DNS queries either. unbound-control status in the instance shows
      whether it has stopped or hangs.
    `,
    dashboard: ['rackwatch-dns', 'Servers'],
  },
});

const unboundQueriesDroppedRate5m = recorded(
  'unbound:queries_dropped:rate5m',
  promql`
    rate(unbound_request_list_exceeded_total[5m]) > 0
    or rate(unbound_request_list_overwritten_total[5m]) > 0
    or rate(unbound_queries_discard_timeout_total[5m]) > 0
    or rate(unbound_queries_wait_limit_total[5m]) > 0
    or rate(unbound_queries_replyaddr_limit_total[5m]) > 0
    or rate(unbound_queries_ip_ratelimited_total[5m]) > 0
    or rate(unbound_queries_timed_out_total[5m]) > 0
  `,
);

const unboundDropped = heldAs('unbound_dropped', unboundQueriesDroppedRate5m);

const unboundQueriesDropped = defineFault({
  name: 'UnboundQueriesDropped',
  alert: {
    file: 'unbound',
    component: 'services',
    severity: 'warning',
    comment: ['Aggregated over threads, because each has its own request list.'],
    expr: promql`
      max without (thread) (${unboundDropped}) > 0 and on (${cluster}, project, name) ${held('unbound_up')} == 1
    `,
    for: ['5m', 'ignores the peak after a restart with an empty cache'],
    thingLabels: ['project', 'name'],
    reports: findingsOfChecks('DnsRecursionFailing'),
    summary: 'unbound in {{ $labels.name }} drops queries',
    description: template`
      Its request list is full, or queries exceed a limit, so some clients of {{ $labels.name }} get no response.
      Usually, the servers that it queries are slow or unreachable. Otherwise, its limits are too low for its load.
    `,
    dashboard: ['rackwatch-dns', 'Dropped queries'],
  },
});

const maxFailures = ratioLimit(0.1, 'Responses of unbound with SERVFAIL, as a ratio.');

const minQueries = countLimit(0.2, 'Queries per second below which these failures are ignored.');

const answerRates = heldAs('unbound_answers', 'rate(unbound_answer_rcodes_total[10m]) and unbound_answer_rcodes_total');

const unboundServfail = defineFault({
  name: 'UnboundServfail',
  subject: 'error rates of services',
  limit: maxFailures,
  otherLimits: { min_rate: minQueries },
  alert: {
    file: 'unbound',
    component: 'services',
    severity: 'warning',
    comment: [
      template`Aggregated over response codes, for the ratio. Requires ${minQueries} queries per second, because with fewer, a single`,
      'failure gives a high ratio.',
    ],
    expr: promql`
      sum without (rcode) (${answerRates}{rcode="SERVFAIL"})
      / (sum without (rcode) (${answerRates}) > ${minQueries}) > ${maxFailures}
    `,
    for: ['10m', 'clients may repeat queries for one broken domain'],
    thingLabels: ['project', 'name'],
    reports: findingsOfChecks('DnsRecursionFailing'),
    summary: '{{ $value | humanizePercentage }} of the responses of unbound in {{ $labels.name }} are failures',
    description: template`
      {{ $labels.name }} answers with SERVFAIL, because other servers do not respond, or signatures are invalid.
      unbound_answers_bogus counts the latter. If it does not increase, check the external connection of the instance.
    `,
    dashboard: ['rackwatch-dns', 'SERVFAIL rate'],
  },
});

export const unboundFaults: readonly FaultDefinition[] = [unboundDown, unboundQueriesDropped, unboundServfail];
