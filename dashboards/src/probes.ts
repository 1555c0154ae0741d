import { upOrDown } from './kit/colors.ts';
import { defineDashboard } from './kit/dashboard.ts';
import { type FaultScope, faultRow, stateOf } from './kit/findings.ts';
import { line, row, top } from './kit/layout.ts';
import { graph, stat, timeline } from './kit/panels.ts';
import { job, variable } from './kit/shared.ts';
import { table } from './kit/table.ts';

const selected = `${job}, probe=~"$probe"`;
const success = `max by (probe) (rackwatch_probe_success{${selected}})`;
const rateOf = (family: string): string => `max by (probe) (rate(${family}{${selected}}[$__rate_interval]))`;

const passing = stat({
  title: 'Passing',
  details: 'Results',
  description: 'Probes that get the expected answer.',
  queries: { probes: `sum(${success})` },
});

const failing = stat({
  title: 'Failing',
  details: 'Results',
  description: 'Probes that fail twice in a row, including those of instances that were stopped on purpose.',
  queries: { probes: `sum(${success} == bool 0)` },
});

const results = timeline({
  title: 'Results',
  description: 'Whether each probe passes. A derived probe appears after its first answer.',
  queries: { '{{probe}}': success },
  mappings: upOrDown,
});

const latency = graph({
  title: 'Latency',
  description: 'Time from the lookup of the name to the end of the answer, with a new connection.',
  queries: { '{{probe}}': `max by (probe) (rackwatch_probe_duration_seconds{${selected}})` },
  unit: 's',
});

const phases = graph({
  title: 'Phases',
  description: 'The longest duration of each phase among the selected probes.',
  queries: { '{{phase}}': `max by (phase) (rackwatch_probe_phase_duration_seconds{${selected}})` },
  unit: 's',
});

const losses = graph({
  title: 'Lost requests',
  description: 'Share of the attempts that fail, also if the second one passes.',
  queries: {
    '{{probe}}': `${rateOf('rackwatch_probe_failed_requests_total')} / (${rateOf('rackwatch_probe_requests_total')} > 0)`,
  },
  unit: 'percentunit',
});

const certificates = table({
  title: 'Certificates',
  description: 'When the first certificate of each chain expires, for all probes with TLS.',
  queries: [`1000 * min by (probe) (rackwatch_probe_chain_expiry_timestamp_seconds{${job}})`],
  columns: [
    { field: 'probe', title: 'Probe', width: 320 },
    { field: 'Value', title: 'Expires', unit: 'dateTimeFromNow' },
  ],
  sortBy: { title: 'Expires' },
  needs: 'a probe with TLS',
});

const faults: FaultScope = {
  subjects: 'services',
  part: 'services',
  checks: { pattern: 'Probe.+|ServedCertificate.+', isRead: `rackwatch_probe_info{${job}}` },
};

export const probes = defineDashboard({
  name: 'probes',
  description: 'The services as a client sees them: results, latency and certificates.',
  variables: [variable('probe', 'Probe', 'rackwatch_probe_info')],
  rows: [
    top(line(3, stateOf(faults), passing, failing), line(7, results), line(7, latency, phases, losses)),
    row('TLS', line(7, certificates)),
    faultRow(faults),
  ],
});
