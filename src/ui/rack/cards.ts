import { affectsState } from '../../checks/finding.ts';
import type { FactsView } from '../../engine/insight.ts';
import type { Verdict } from '../../verdict/verdict.ts';
import { worstLook } from '../looks.ts';
import type { Card, Item } from './item.ts';
import { routerCards } from './router-cards.ts';
import { serviceCards } from './service-card.ts';
import type { AddState } from './states.ts';
import { switchCards } from './switch-cards.ts';

/** Cards for everything that is not part of a known server. `unplaced` are the items whose server is unknown. */
export function buildCards(
  facts: FactsView,
  verdict: Verdict,
  addState: AddState,
  unplaced: readonly Item[],
): readonly Card[] {
  const cards = [...switchCards(facts, addState), ...serviceCards(facts, addState), ...routerCards(facts, addState)];
  const cardItems = cards.flatMap(({ rows }) => rows).flatMap(({ items }) => items);
  const findings = clusterWideFindings(verdict, cardItems);
  return [...cardIfNotEmpty('whole cluster', findings), ...cards, ...cardIfNotEmpty('server unknown', unplaced)];
}

function cardIfNotEmpty(title: string, items: readonly Item[]): readonly Card[] {
  if (items.length === 0) return [];
  const state = worstLook(items.map((item) => item.state));
  return [{ title, status: String(items.length), state, rows: [{ title: '', items }] }];
}

const MAX_LABEL_LENGTH = 50;

/** Active findings that belong to no member and that no card shows, such as a database with a split brain. */
const clusterWideFindings = ({ parts }: Verdict, cardItems: readonly Item[]): readonly Item[] =>
  parts
    .flatMap(({ findings }) => findings.filter(affectsState))
    .filter(({ member, part }) => member === undefined && part !== 'watching')
    .filter(({ thing }) => !cardItems.some(({ id }) => thing === id || thing.startsWith(`${id}.`)))
    .flatMap(({ key, part, state, text }) => {
      if (state === 'info' || state === 'unknown') return [];
      const label = text.length > MAX_LABEL_LENGTH ? `${text.slice(0, MAX_LABEL_LENGTH - 1)}…` : text;
      return [{ id: `finding.${key}`, kind: 'finding', label, name: text, state, status: part, details: [] }];
    });
