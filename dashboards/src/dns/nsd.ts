import { texts } from '../kit/colors.ts';
import { graph, timeline } from '../kit/panels.ts';
import { job } from '../kit/shared.ts';

const selected = `${job}, name=~"$name"`;
const needs = 'the source nsd';

/** Only an expired zone affects clients. */
const zoneStateTexts = texts(
  { value: 0, text: '✓ fresh', color: 'good' },
  { value: 1, text: '! not refreshed', color: 'warning' },
  { value: 2, text: '✗ expired', color: 'bad' },
);

export const queries = graph({
  title: 'NSD queries',
  description: 'Queries per second of each server.',
  queries: {
    '{{name}}': `max by (project, name) (sum without (server) (rate(nsd_queries_total{${selected}}[$__rate_interval])))`,
  },
  unit: 'reqps',
  needs,
});

export const zones = timeline({
  title: 'Zones',
  description: 'Worst state of the zones of each server. Zones that are not refreshed will expire.',
  queries: {
    '{{name}}': `max by (project, name) (2 * nsd_zone_state{${selected}, state="expired"} or nsd_zone_state{${selected}, state="refreshing"} or 0 * nsd_zone_state{${selected}})`,
  },
  mappings: zoneStateTexts,
  needs,
});
