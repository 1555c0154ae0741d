import type { Muted } from '../../src/checks/definition.ts';
import { faults } from '../../src/checks/index.ts';
import { groupBy } from '../../src/engine/list-at.ts';

const nameMatcher = (names: readonly string[]): string =>
  `alertname${names.length > 1 ? '=~' : '='}"${names.join('|')}"`;

function renderTarget({ equal = [], faults: names, labels = {} }: Muted): string {
  const matchers = [nameMatcher(names), ...Object.entries(labels).map(([label, value]) => `${label}="${value}"`)];
  return `    target_matchers: [${matchers.join(', ')}]\n    equal: [${['cluster', ...equal].join(', ')}]\n`;
}

/** Replaces the generated inhibition rules in alertmanager.yml. Faults that mute the same alerts share a rule. */
export function withInhibitions(config: string): string {
  const pairs = faults.flatMap(({ mutes = [], name }) => mutes.map((muted) => ({ name, target: renderTarget(muted) })));
  const rules = [...groupBy(pairs, ({ target }) => target)].map(
    ([target, sources]) => `  - source_matchers: [${nameMatcher(sources.map(({ name }) => name))}]\n${target}`,
  );
  const section = /(?<=# The remaining rules follow from .*\n)(?: .*\n)*/;
  if (!section.test(config)) throw new Error('alertmanager.yml lacks the comment above the generated rules');
  return config.replace(section, rules.join(''));
}
