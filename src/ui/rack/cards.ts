import type { DatedFinding } from '../../checks/framework/finding.ts';
import { affectsState } from '../../checks/framework/finding.ts';
import type { FactsView } from '../../engine/insight.ts';
import { opaqueThing } from '../../model/things.ts';
import { lookOf, worstLook } from '../../verdict/incidents/states/looks.ts';
import type { States } from '../../verdict/incidents/states/states.ts';
import type { Verdict } from '../../verdict/incidents/verdict.ts';
import type { Card, Item } from './item.ts';
import { routerCards } from './router-cards.ts';
import { serviceCards } from './service-card.ts';
import { switchCards } from './switch-cards.ts';

/** Cards for everything that is not part of a known server. `unplaced` are the items whose server is unknown. */
export function buildCards(
  facts: FactsView,
  verdict: Verdict,
  states: States,
  unplaced: readonly Item[],
): readonly Card[] {
  const cards = [...switchCards(facts, states), ...serviceCards(facts, states), ...routerCards(facts, states)];
  const cardItems = cards.flatMap(({ rows }) => rows).flatMap(({ items }) => items);
  const findings = clusterWideFindings(verdict, new Set(cardItems.flatMap(({ thing }) => states.findingsOf(thing))));
  return [...cardIfNotEmpty('whole cluster', findings), ...cards, ...cardIfNotEmpty('server unknown', unplaced)];
}

function cardIfNotEmpty(title: string, items: readonly Item[]): readonly Card[] {
  if (items.length === 0) return [];
  const state = worstLook(items.map((item) => item.state));
  return [{ title, status: String(items.length), state, rows: [{ title: '', items }] }];
}

const MAX_LABEL_LENGTH = 50;

/** Active findings that belong to no member and that no card shows, such as a database with a split brain. */
const clusterWideFindings = ({ parts }: Verdict, shown: ReadonlySet<DatedFinding>): readonly Item[] =>
  parts
    .flatMap(({ findings }) => findings.filter(affectsState))
    .filter(({ member, part }) => member === undefined && part !== 'watching')
    .filter((finding) => !shown.has(finding))
    .flatMap((finding) => {
      const { key, part, state, text } = finding;
      if (state === 'info' || state === 'unknown') return [];
      const label = text.length > MAX_LABEL_LENGTH ? `${text.slice(0, MAX_LABEL_LENGTH - 1)}…` : text;
      return [
        {
          thing: opaqueThing(`finding.${key}`),
          kind: 'finding',
          label,
          name: text,
          state: lookOf(finding),
          status: part,
          details: [],
        },
      ];
    });
