import { numberInWords } from '../../engine/units.ts';
import type { Limit, Template } from './template.ts';

const limitOfKind =
  (kind: Limit['kind']) =>
  (defaultValue: number, help: string): Limit => {
    const limit: Limit = { kind, defaultValue, help, render: ({ limits }) => String(limits.of(limit)) };
    return limit;
  };

export const ratioLimit = limitOfKind('ratio');
export const amountLimit = limitOfKind('amount');
export const countLimit = limitOfKind('count');

/** For texts: `85 %`. */
export const inPercent = (limit: Limit): Template => ({
  render: ({ limits }) => `${Number((100 * limits.of(limit)).toPrecision(12))} %`,
});

/** For texts: `three times`, `one frame`. */
export const inWords = (limit: Limit, noun: string): Template => ({
  render({ limits }) {
    const value = limits.of(limit);
    if (value === 1) return noun === 'time' ? 'once' : `one ${noun}`;
    return `${numberInWords(value)} ${noun}s`;
  },
});
