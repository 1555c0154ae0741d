import { expect, test } from 'vitest';
import { type BuiltPanel, built, contentPanels } from './built.ts';

// Options that are valid, but that Grafana's panels ignore or misread. tools/preview/page names their source files.

/** Names of the panels of a type that have a fault. */
function faulty(type: string, hasFault: (panel: BuiltPanel) => boolean | undefined): readonly string[] {
  const panels = built.flatMap(([name, dashboard]) =>
    contentPanels(dashboard)
      .filter((panel) => panel.type === type)
      .map((panel) => ({ name, panel })),
  );
  expect(panels.length).toBeGreaterThan(0);
  return panels.filter(({ panel }) => hasFault(panel)).map(({ name, panel }) => `${name}: ${panel.title}`);
}

test('timelines have texts for their states, which colours by thresholds would replace', () => {
  const hidesStates = ({ fieldConfig }: BuiltPanel) =>
    fieldConfig?.defaults.color?.mode !== 'fixed' || !fieldConfig.defaults.mappings?.length;
  expect(faulty('state-timeline', hidesStates)).toEqual([]);
});

test('timelines remove the frame of an empty result, so that they show their own text', () => {
  expect(faulty('state-timeline', ({ transformations }) => transformations?.[0]?.id !== 'filterFieldsByName')).toEqual(
    [],
  );
});

test('a single bar keeps the name from its legend', () => {
  const losesName = ({ fieldConfig, targets = [] }: BuiltPanel) => {
    const name = fieldConfig?.defaults.displayName?.trim().replaceAll(/\$\{__field\.labels\.(\w+)\}/g, '{{$1}}');
    return targets.some(({ legendFormat }) => legendFormat !== name);
  };
  expect(faulty('bargauge', losesName)).toEqual([]);
});

test('graphs draw their limits, and no other thresholds', () => {
  const drawsWrongLines = ({ fieldConfig }: BuiltPanel) => {
    const { custom, thresholds } = fieldConfig?.defaults ?? {};
    const colors = thresholds?.steps.map(({ color }) => color) ?? [];
    if (custom?.thresholdsStyle === undefined) return colors.some((color) => /orange|red/.test(color));
    return colors.some((color) => !/transparent|orange|red/.test(color));
  };
  expect(faulty('timeseries', drawsWrongLines)).toEqual([]);
});

test('the axis of a ratio that is 0 does not end at 10000 %', () => {
  const hasNoEnd = ({ fieldConfig }: BuiltPanel) => {
    const { custom, max, unit } = fieldConfig?.defaults ?? {};
    return unit === 'percentunit' && (max ?? custom?.axisSoftMax ?? 100) > 1;
  };
  expect(faulty('timeseries', hasNoEnd)).toEqual([]);
});

test('graphs with a maximum have no soft maximum, which would end their axis below the limits', () => {
  const hasBoth = ({ fieldConfig }: BuiltPanel) =>
    fieldConfig?.defaults.max !== undefined && fieldConfig.defaults.custom?.axisSoftMax !== undefined;
  expect(faulty('timeseries', hasBoth)).toEqual([]);
});

test('selectors of alerts do not match the alerts of other rules', () => {
  const selectors = JSON.stringify(built).match(/ALERTS\{[^}]*\}/g) ?? [];
  expect(selectors.length).toBeGreaterThan(0);
  expect(selectors.filter((selector) => !/(cluster|component)!=\\"\\"/.test(selector))).toEqual([]);
});
