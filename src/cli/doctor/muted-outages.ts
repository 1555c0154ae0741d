import { parse } from 'yaml';
import { loadLinkOptions } from '../../config/monitoring-access.ts';
import { type Config, clusterLabelOf } from '../../config/schema.ts';
import type { AlertmanagerLink } from '../../delivery/alertmanager.ts';
import { plainText } from '../../engine/plain-text.ts';
import { formatMatcher, type InhibitRule, matchesAll, readMatchers } from '../../protocols/prometheus/matchers.ts';
import type { LoadedRule } from '../../protocols/prometheus/rules.ts';
import { readLabelSets } from '../../protocols/prometheus/series.ts';
import type { Report } from './report.ts';

type Labels = Readonly<Record<string, string>>;

/** What all `Outage` alerts of this cluster look like in Alertmanager. */
export interface OutageLabels {
  /** The labels that the site adds, with its scrape job or as external labels. */
  readonly shared: Labels;
  /** The labels that have a different value for each outage. */
  readonly distinct: readonly string[];
}

const SEVERITIES = ['warning', 'critical'];

/** Finds the inhibition rules that let an unrelated alert mute an outage. Empty if Alertmanager doesn't answer. */
export async function findMutedOutages(
  config: Config,
  link: AlertmanagerLink | undefined,
  loaded: readonly LoadedRule[],
): Promise<Report['rules']> {
  if (!link) return [];
  try {
    const [status, labels] = await Promise.all([link.readStatus(), readOutageLabels(config, link, loaded)]);
    return listMutingRules(parse(JSON.parse(status).config.original).inhibit_rules ?? [], labels);
  } catch {
    return [];
  }
}

/** Watchdog has the external labels. Prometheus has the labels of the scrape job, and so has an outage that fires now. */
async function readOutageLabels(
  config: Config,
  link: AlertmanagerLink,
  loaded: readonly LoadedRule[],
): Promise<OutageLabels> {
  const { links } = config;
  const cluster = clusterLabelOf(config);
  const ofCluster = (all: readonly Labels[]) => all.find((labels) => labels['cluster'] === cluster) ?? all[0] ?? {};
  const readAlert = async (name: string) => ofCluster((await link.find(name)).map(({ labels }) => labels));
  const expr = 'max without (instance, replica, job, sources) (rackwatch_alerts_rank)';
  const targets =
    links.prometheus &&
    (await readLabelSets({ url: links.prometheus, ...loadLinkOptions(config, 'prometheus') }, expr));
  const { outage, service = '' } = await readAlert('Outage');
  const shared: Record<string, string> = { cluster, ...(await readAlert('Watchdog')), ...ofCluster(targets || []) };
  if (service !== outage && service !== '') shared['service'] = service;

  const rule = loaded.find(({ name }) => name === 'Outage');
  const isAddedByRule = (label: string) => rule === undefined || rule.labels?.[label] !== undefined;
  return {
    shared,
    distinct: ['outage', ...['service', 'instance'].filter((one) => isAddedByRule(one) && !shared[one])],
  };
}

export function listMutingRules(rules: readonly InhibitRule[], labels: OutageLabels): Report['rules'] {
  const problems: Report['rules'][number][] = [];
  for (const [index, rule] of rules.entries()) {
    const muted = SEVERITIES.filter((severity) => canMute(rule, severity, labels));
    if (muted.length === 0) continue;
    const outage = muted.length === 1 ? `a ${muted[0]} outage` : 'any outage';
    problems.push({
      problem: `Alertmanager's inhibit_rules[${index}] lets an unrelated alert mute ${outage} (${describeRule(rule)})`,
      remedy: `Add alertname!="Outage" to that rule's target_matchers, and reload Alertmanager`,
    });
  }
  return problems;
}

function canMute(rule: InhibitRule, severity: string, { distinct, shared }: OutageLabels): boolean {
  const { equal = [] } = rule;
  const sourceMatchers = readMatchers(rule, 'source_');
  const targetMatchers = readMatchers(rule, 'target_');
  const outageWith = (own: string): Labels => ({
    ...shared,
    ...Object.fromEntries(distinct.map((label) => [label, 'any'])),
    ...{ alertname: 'Outage', component: 'rackwatch', severity: own },
  });
  const target = outageWith(severity);
  if (!matchesAll(targetMatchers, target) || equal.some((label) => distinct.includes(label))) return false;

  const isSourceAnOutage =
    equal.includes('alertname') ||
    sourceMatchers.some(
      ({ label, operator, value }) => label === 'alertname' && operator === '=' && value === 'Outage',
    );
  // We only know those labels of any other source that must equal the outage's.
  const matchersOfEqual = sourceMatchers.filter(({ label }) => equal.includes(label));
  if (!isSourceAnOutage) return matchesAll(matchersOfEqual, target);

  return SEVERITIES.map(outageWith).some((source) => {
    // Two alerts that both match both sides of a rule don't mute each other.
    const isMutual = matchesAll(sourceMatchers, target) && matchesAll(targetMatchers, source);
    return matchesAll(sourceMatchers, source) && !isMutual && equal.every((label) => source[label] === target[label]);
  });
}

function describeRule(rule: InhibitRule): string {
  const side = (prefix: 'source_' | 'target_') => readMatchers(rule, prefix).map(formatMatcher).join(', ') || 'any';
  return plainText(`source ${side('source_')}; target ${side('target_')}; equal [${(rule.equal ?? []).join(', ')}]`);
}
