import type { AnyInsight } from '../../../engine/insight.ts';
import type { AnySource, SourceSettings } from '../../../engine/source.ts';

/** A collector of a configured source, or an insight. */
export interface Feature {
  /** `insights` for an insight. */
  readonly source: string;
  readonly name: string;
  readonly metrics: readonly { readonly name: string }[];
  /** An `idle` collector is enabled, but lacks the settings that it needs. */
  readonly state: 'on' | 'off' | 'idle';
}

/** What this installation of rackwatch reads. */
export interface Setup {
  /** The sources that are not configured. */
  readonly absentSources: readonly string[];
  readonly features: readonly Feature[];
  /** The servers in `sources.bmc.fleet`. */
  readonly fleet?: readonly string[];
  isScraped(): boolean;
}

export function describeSetup(
  config: Readonly<Record<'sources' | 'insights', Readonly<Record<string, unknown>>>>,
  { insights, sources }: { readonly sources: readonly AnySource[]; readonly insights: readonly AnyInsight[] },
  isScraped: () => boolean,
): Setup {
  const absentSources = sources.map(({ name }) => name).filter((name) => !config.sources[name]);
  const features: Feature[] = [];
  for (const { collectors, name: source } of sources) {
    const settings = config.sources[source] as SourceSettings | undefined;
    if (!settings) continue;
    for (const { isNeeded, metrics, name } of collectors.filter(({ isOptIn }) => !isOptIn)) {
      const ifEnabled = isNeeded?.(settings as never) === false ? 'idle' : 'on';
      features.push({ source, name, metrics, state: settings.collectors[name] === false ? 'off' : ifEnabled });
    }
  }
  for (const { metrics, name } of insights)
    features.push({ source: 'insights', name, metrics, state: config.insights[name] === false ? 'off' : 'on' });
  const bmc = config.sources['bmc'] as { fleet?: { members: readonly { member: string }[] } } | undefined;
  const fleet = bmc?.fleet?.members.map(({ member }) => member) ?? [];
  return { absentSources, features, fleet, isScraped };
}
