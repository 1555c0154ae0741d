import type { DiscoveryFacts } from '../../../config/services.ts';
import type { FactsOf } from '../../../engine/insight.ts';
import { knownList } from '../../../model/known-list.ts';
import type { InstanceRule } from '../../../protocols/lxd/instance-finder.ts';
import { type AuthoritativeGroup, type DnsConfig, groupsOf, type ResolverGroup } from '../../../sources/dns/config.ts';
import { type DnsFacts, dnsFacts } from '../../../sources/dns/facts.ts';
import { haproxyFacts } from '../../../sources/haproxy/facts.ts';
import { lxdFacts } from '../../../sources/lxd/facts.ts';
import { nsdFacts } from '../../../sources/nsd/facts.ts';
import { unboundFacts } from '../../../sources/unbound/facts.ts';
import { alertsUsing } from '../../alerts/switched-off.ts';
import type { DoctorInput } from '../input.ts';
import { type UnmatchedLine, unmatched } from './line.ts';

type Rules = readonly InstanceRule[];

const serviceSources: readonly FactsOf<DiscoveryFacts>[] = [haproxyFacts, nsdFacts, unboundFacts];

/** Entries of `instances` that match no instance, and DNS zones and names that no server answers correctly. */
export const unmatchedServices = (input: DoctorInput): readonly UnmatchedLine[] => [
  ...serviceSources.flatMap((serviceFacts) => unmatchedRulesOf(serviceFacts, input)),
  ...dnsGroups(input.config.sources['dns'] as DnsConfig | undefined).flatMap((group) => unmatchedDns(group, input)),
];

const dnsGroups = (config: DnsConfig | undefined) => [
  ...groupsOf('authoritative', config?.authoritative),
  ...groupsOf('resolvers', config?.resolvers),
];

function unmatchedRulesOf(serviceFacts: FactsOf<DiscoveryFacts>, input: DoctorInput): readonly UnmatchedLine[] {
  const { source } = serviceFacts;
  const { instances = [], servers = [] } = (input.config.sources[source] ?? {}) as {
    readonly instances?: Rules;
    readonly servers?: readonly unknown[];
  };
  const unmatchedIndexes = input.facts.of(serviceFacts).flatMap(({ facts }) => facts.unmatchedRules ?? []);
  const hasNoService =
    unmatchedIndexes.length > 0 && unmatchedIndexes.length === instances.length && servers.length === 0;
  const affectedAlerts = hasNoService ? alertsOfSource(source, input) : [];
  return reportUnmatchedRules(`sources.${source}.instances`, instances, unmatchedIndexes, input, affectedAlerts);
}

const alertsOfSource = (source: string, { alerts, sources }: DoctorInput): readonly string[] => {
  const collectors = sources.find(({ name }) => name === source)?.collectors ?? [];
  return alertsUsing(
    collectors.flatMap(({ metrics }) => metrics.map(({ name }) => name)),
    alerts,
  );
};

function reportUnmatchedRules(
  path: string,
  rules: Rules,
  unmatchedIndexes: readonly number[],
  input: DoctorInput,
  alerts: readonly string[] = [],
): readonly UnmatchedLine[] {
  const instances = knownList(input.facts, lxdFacts, 'instances') ?? [];
  return unmatchedIndexes.flatMap((index) => {
    const rule = rules[index];
    if (!rule) return [];
    const [key, value] = rule.name === undefined ? ['project', rule.project ?? ''] : ['name', rule.name];
    const known = instances.map(({ name, project }) => (key === 'name' ? name : project));
    const { did_you_mean: suggestion, ...line } = unmatched(
      `${path}.${index}`,
      value,
      'no instance matches this rule',
      known,
      alerts,
    );
    return [{ ...line, value: describeRule(rule), did_you_mean: suggestion && `${key}: ${suggestion}` }];
  });
}

const describeRule = (rule: InstanceRule): string =>
  Object.entries(rule)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => `${key}: ${typeof value === 'string' ? value : JSON.stringify(value)}`)
    .join(', ');

function unmatchedDns(
  group: (AuthoritativeGroup | ResolverGroup) & { readonly group: string },
  input: DoctorInput,
): readonly UnmatchedLine[] {
  const path = `sources.dns.${group.group}`;
  const targets = input.facts.of(dnsFacts).map(({ facts }) => facts);
  const unmatchedIndexes = targets.flatMap((facts) => facts.unmatchedRules?.get(group.group) ?? []);
  const liveServers = targets.filter(
    ({ server }) => server?.group === group.group && server.role !== 'anycast' && server.hasAnswered,
  );
  const lists = 'zones' in group ? { zones: group.zones } : { names: group.names, bogus_names: group.bogus_names };
  return [
    ...reportUnmatchedRules(`${path}.instances`, group.instances, unmatchedIndexes, input),
    ...Object.entries(lists).flatMap(([key, domains]) => unmatchedDomains(`${path}.${key}`, domains, liveServers)),
  ];
}

const reasonsByKey: Readonly<Record<string, string>> = {
  zones: 'no server has this zone',
  names: 'no resolver finds an address for this name',
  bogus_names: 'no resolver refuses this name',
};

function unmatchedDomains(path: string, domains: readonly string[], liveServers: readonly Partial<DnsFacts>[]) {
  const reason = reasonsByKey[path.replace(/.*\./, '')] ?? '';
  return domains.flatMap((domain, index) => {
    const answers = liveServers.flatMap(({ isCorrectByDomain }) => isCorrectByDomain?.get(domain) ?? []);
    if (answers.length === 0 || answers.includes(true)) return [];
    return [unmatched(`${path}.${index}`, domain, reason)];
  });
}
