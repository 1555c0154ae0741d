import { expect, test } from 'vitest';
import { built, contentPanels } from './built.ts';
import { emptyColumns, emptyWhenHealthy, emptyWithOneValue } from './empty-panels.ts';

test('panels that may be empty when healthy are in collapsed rows, and say what they need', () => {
  const names = built.flatMap(([, dashboard]) =>
    dashboard.panels
      .flatMap((row) => row.panels ?? [])
      .filter(({ fieldConfig }) => fieldConfig?.defaults.noValue?.includes('needs'))
      .map(({ title }) => `${dashboard.title}: ${title}`),
  );
  expect(emptyWhenHealthy.filter((name) => !names.includes(name))).toEqual([]);
});

test('the queries that may be empty exist', () => {
  const names = built.flatMap(([, dashboard]) =>
    contentPanels(dashboard).flatMap(({ targets = [], title }) =>
      targets.map(({ refId }) => `${dashboard.title}: ${title} ${refId}`),
    ),
  );
  expect([...emptyColumns, ...emptyWithOneValue].filter((name) => !names.includes(name))).toEqual([]);
});
