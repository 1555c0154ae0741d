import type { SearchFacts } from '../../../config/services.ts';
import type { FactsOf } from '../../../engine/insight.ts';
import { knownList } from '../../../insights/known-list.ts';
import type { InstanceRule } from '../../../protocols/lxd/instance-finder.ts';
import { type Authoritative, type DnsConfig, groupsOf, type Resolvers } from '../../../sources/dns/config.ts';
import { type DnsFacts, dnsFacts } from '../../../sources/dns/facts.ts';
import { haproxyFacts } from '../../../sources/haproxy/facts.ts';
import { lxdFacts } from '../../../sources/lxd/facts.ts';
import { nsdFacts } from '../../../sources/nsd/facts.ts';
import { unboundFacts } from '../../../sources/unbound/facts.ts';
import { alertsUsing } from '../../alerts/switched-off.ts';
import type { DoctorInput } from '../input.ts';
import { type UnmatchedLine, unmatched } from './line.ts';

type Rules = readonly InstanceRule[];

const programs: readonly FactsOf<SearchFacts>[] = [haproxyFacts, nsdFacts, unboundFacts];

/** Instance rules that match no instance, and zones and names that no DNS server answers. */
export const unmatchedServices = (input: DoctorInput): readonly UnmatchedLine[] => [
  ...programs.flatMap((program) => unmatchedRulesOf(program, input)),
  ...dnsGroups(input.config.sources['dns'] as DnsConfig | undefined).flatMap((group) => unmatchedDns(group, input)),
];

const dnsGroups = (config: DnsConfig | undefined) => [
  ...groupsOf('authoritative', config?.authoritative),
  ...groupsOf('resolvers', config?.resolvers),
];

function unmatchedRulesOf(program: FactsOf<SearchFacts>, input: DoctorInput): readonly UnmatchedLine[] {
  const { source } = program;
  const { instances = [], servers = [] } = (input.config.sources[source] ?? {}) as {
    readonly instances?: Rules;
    readonly servers?: readonly unknown[];
  };
  const unmatchedRules = input.facts.of(program).flatMap(({ facts }) => facts.unmatchedRules ?? []);
  const hasNoService = unmatchedRules.length > 0 && unmatchedRules.length === instances.length && servers.length === 0;
  const affectedAlerts = hasNoService ? alertsOfSource(source, input) : [];
  return describeRules(`sources.${source}.instances`, instances, unmatchedRules, input, affectedAlerts);
}

const alertsOfSource = (source: string, { alerts, sources }: DoctorInput): readonly string[] => {
  const collectors = sources.find(({ name }) => name === source)?.collectors ?? [];
  return alertsUsing(
    collectors.flatMap(({ metrics }) => metrics.map(({ name }) => name)),
    alerts,
  );
};

function describeRules(
  path: string,
  rules: Rules,
  unmatchedRules: readonly number[],
  input: DoctorInput,
  alerts: readonly string[] = [],
): readonly UnmatchedLine[] {
  const instances = knownList(input.facts, lxdFacts, 'instances') ?? [];
  return unmatchedRules.flatMap((index) => {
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
  group: (Authoritative | Resolvers) & { readonly group: string },
  input: DoctorInput,
): readonly UnmatchedLine[] {
  const path = `sources.dns.${group.group}`;
  const targets = input.facts.of(dnsFacts).map(({ facts }) => facts);
  const unmatchedRules = targets.flatMap((facts) => facts.unmatchedRules?.get(group.group) ?? []);
  const answering = targets.filter(
    ({ server }) => server?.group === group.group && server.role !== 'anycast' && server.answers,
  );
  const lists = 'zones' in group ? { zones: group.zones } : { names: group.names, bogus_names: group.bogus_names };
  return [
    ...describeRules(`${path}.instances`, group.instances, unmatchedRules, input),
    ...Object.entries(lists).flatMap(([list, domains]) => unansweredDomains(`${path}.${list}`, domains, answering)),
  ];
}

const reasonsByKey: Readonly<Record<string, string>> = {
  zones: 'no server has this zone',
  names: 'no resolver finds an address for this name',
  bogus_names: 'no resolver refuses this name',
};

function unansweredDomains(path: string, domains: readonly string[], answering: readonly Partial<DnsFacts>[]) {
  const reason = reasonsByKey[path.replace(/.*\./, '')] ?? '';
  return domains.flatMap((domain, index) => {
    const answers = answering.flatMap(({ correct }) => correct?.get(domain) ?? []);
    if (answers.length === 0 || answers.includes(true)) return [];
    return [unmatched(`${path}.${index}`, domain, reason)];
  });
}
