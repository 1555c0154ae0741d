import { parser } from '@prometheus-io/lezer-promql';
import { built, contentPanels } from '../../dashboards/built.ts';
import { seriesOf } from '../../support/promql.ts';

/** Incus has the values of LXD. */
const toKey = (family: string, label: string, value: string): string =>
  `${family.replace(/^incus_/, 'lxd_')}{${label}="${value}"}`;

const listExported = (page: string): readonly string[] =>
  [...page.matchAll(/^(\w+)\{(.*)\} /gm)].flatMap(([, family = '', labels = '']) =>
    [...labels.matchAll(/(\w+)="(.*?)"(?:,|$)/g)].map(([, label = '', value = '']) => toKey(family, label, value)),
  );

/** The values that the matchers of a query select literally. Variables and patterns are left out. */
function listValues(query: string): string[] {
  const expr = query.replaceAll(/\$__\w+|\$\{__range\}/g, '5m').replaceAll('$price', '1');
  const textOf = ({ from, to }: { from: number; to: number }) => expr.slice(from, to);
  const keys: string[] = [];
  parser.parse(expr).iterate({
    enter: ({ name, node }) => {
      if (name !== 'VectorSelector') return;
      for (const [, label = '', values = ''] of textOf(node).matchAll(/\b([a-z]\w*)=~?"([\w|/-]+)"/g))
        for (const family of seriesOf(node, textOf))
          keys.push(...values.split('|').flatMap((value) => (value ? [toKey(family, label, value)] : [])));
    },
  });
  return keys;
}

const familyOf = (key: string): string => key.slice(0, key.indexOf('{'));

/** Label values that the dashboards select, but that none of these responses of `/metrics` has in that family. */
export function listUnknownValues(pages: readonly string[]): readonly string[] {
  const exported = new Set(pages.flatMap(listExported));
  const families = new Set([...exported].map(familyOf));
  const queries = built.flatMap(([, dashboard]) => [
    ...contentPanels(dashboard).flatMap(({ targets = [] }) => targets.map(({ expr }) => expr)),
    ...dashboard.annotations.list.map(({ expr = '' }) => expr),
  ]);
  return [...new Set(queries.flatMap(listValues))]
    .filter((key) => families.has(familyOf(key)) && !exported.has(key))
    .toSorted();
}
