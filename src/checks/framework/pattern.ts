import type { Template } from './template.ts';

/** Label values that a check and its alert select alike. In a template, it stands for the regular expression. */
export interface Pattern extends Template {
  matches(value: string): boolean;
}

/** Matches whole values, as in Prometheus. The alternatives must be valid in both JavaScript and RE2. */
export function oneOf(...alternatives: readonly string[]): Pattern {
  const source = alternatives.join('|');
  const expression = new RegExp(`^(?:${source})$`);
  return { matches: (value) => expression.test(value), render: () => source };
}
