import type { Threshold, ValueMapping } from '@grafana/grafana-foundation-sdk/dashboard';
import { FieldColorModeId, ThresholdsConfigBuilder, ThresholdsMode } from '@grafana/grafana-foundation-sdk/dashboard';

/** Colours by meaning. Each is shown with a word or symbol, so that the display does not depend on colours. */
export const colors = { good: 'green', warning: 'orange', bad: 'red', neutral: 'blue', unknown: 'text' } as const;
export type Color = keyof typeof colors;

export const thresholdColor = FieldColorModeId.Thresholds;

/**
 * Colours by threshold: `steps([0, 'bad'], [1, 'warning'], [2, 'good'])`. Grafana uses the lowest step for missing
 * values, so a grey step for "unknown" is added below the given ones.
 */
export function steps(...colorSteps: readonly (readonly [from: number, color: Color])[]): ThresholdsConfigBuilder {
  const thresholds = [
    { value: null, color: colors.unknown },
    ...colorSteps.map(([value, color]) => ({ value, color: colors[color] })),
  ];
  return new ThresholdsConfigBuilder().mode(ThresholdsMode.Absolute).steps(thresholds as Threshold[]);
}

/** Keeps the steps that are limits, because a graph draws a line for each step that is not transparent. */
export function limitLines(thresholds: ThresholdsConfigBuilder): ThresholdsConfigBuilder {
  const limits = thresholds.build().steps.filter(({ color }) => color === colors.warning || color === colors.bad);
  const base = { value: null, color: 'transparent' } as unknown as Threshold;
  return new ThresholdsConfigBuilder().mode(ThresholdsMode.Absolute).steps([base, ...limits]);
}

/** For series that are not servers. They differ from the first colours of Grafana's palette, which servers get. */
export const accents = { first: '#B877D9', second: '#2FB7B0', third: '#F08FC0' } as const;

/** For numbers of faults. */
export const badAbove0 = steps([0, 'good'], [1, 'bad']);
export const warningAbove0 = steps([0, 'good'], [1, 'warning']);

interface ValueText {
  readonly value: number | string;
  readonly text: string;
  readonly color: Color;
}

/** Texts of values: `texts({ value: 1, text: '✓ up', color: 'good' }, …)`. */
export const texts = (...valueTexts: readonly ValueText[]): ValueMapping[] => [
  {
    type: 'value',
    options: Object.fromEntries(
      valueTexts.map(({ color, text, value }, index) => [String(value), { text, color: colors[color], index }]),
    ),
  } as ValueMapping,
];

export const upOrDown = texts({ value: 1, text: '✓ up', color: 'good' }, { value: 0, text: '✗ down', color: 'bad' });
export const yesIsBad = texts({ value: 1, text: '✗ yes', color: 'bad' }, { value: 0, text: '✓ no', color: 'good' });
export const yesIsGood = texts({ value: 1, text: '✓ yes', color: 'good' }, { value: 0, text: '✗ no', color: 'bad' });

/** For times in the row "none" of a table, whose value is 0. */
export const dashForZero = texts({ value: 0, text: '–', color: 'unknown' });

/** For numbers of tolerated failures, which are negative during an outage. */
export const outageText = [
  { type: 'range', options: { from: null, to: -1, result: { text: '✗ down', color: colors.bad, index: 0 } } },
] as ValueMapping[];
