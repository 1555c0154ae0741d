import { affectsState, capitalized, type DatedFinding } from '../checks/framework/finding.ts';
import { knownList } from '../model/known-list.ts';
import { currentLinks } from '../model/network/links.ts';
import { listUnprobed } from '../model/probes/probes.ts';
import { lxdFacts } from '../sources/lxd/facts.ts';
import { serviceSources } from '../usage/measures.ts';
import { isFine, type Look, lookOf, worstLook } from '../verdict/incidents/states/looks.ts';
import type { KindWithPaths } from '../verdict/incidents/states/parts.ts';
import { type Page, type Section, sections } from './context.ts';
import { isOfProbes } from './looks.ts';
import { isDrive, sectionOfPart } from './urls.ts';

/** The tab that has the thing of a finding, and gets its mark. */
export function sectionOf(finding: DatedFinding): string {
  const { keys, kind } = finding.subject;
  if (isOfProbes(finding)) return 'probes';
  return kind === 'pool' || kind === 'disk' || isDrive(kind, keys) ? 'storage' : sectionOfPart[finding.part];
}

const kindsOfSections: Partial<Record<Section, KindWithPaths>> = { storage: 'pool', network: 'network' };

export function lookOfSection(
  { findings, states, verdict }: Pick<Page, 'findings' | 'states' | 'verdict'>,
  section: Section,
): Look {
  // This part is also broken by the faults of others.
  if (section === 'instances') return worstLook(verdict.parts.filter(({ part }) => part === section).map(lookOf));
  if (section === 'servers' && states.lostServers.length > 0) return 'broken';
  const kind = kindsOfSections[section];
  if (kind && states.hasCut(kind)) return 'broken';
  const faults = findings.filter((finding) => affectsState(finding) && sectionOf(finding) === section);
  return worstLook(faults.map((fault) => states.ofFinding(fault)));
}

/** A list that was not read is not empty. */
function isEmpty({ app, facts, result }: Page, section: Section): boolean {
  const lacks = (...sources: readonly string[]) => sources.every((source) => !app.config.sources[source]);
  if (section === 'services') return lacks('dns', ...serviceSources);
  if (section === 'probes') return lacks('probes', 'dns') && listUnprobed(result.input).length === 0;
  if (section !== 'network' || !lacks('ovn', 'frr', 'switch')) return false;
  return knownList(facts, lxdFacts, 'networks')?.length === 0 && currentLinks(facts).length === 0;
}

export const listTabs = (page: Page | undefined, current: Section | undefined) =>
  sections
    .map((section) => ({
      section,
      title: section === 'servers' && page?.onlyServer ? 'Server' : capitalized(section),
      look: page ? lookOfSection(page, section) : ('ok' as const),
    }))
    .filter(({ look, section }) => !page || section === current || !isFine(look) || !isEmpty(page, section));
