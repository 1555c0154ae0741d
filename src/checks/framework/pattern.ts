export interface Pattern {
  matches(value: string): boolean;
}

/** Matches whole values. Each alternative is a regular expression. */
export function oneOf(...alternatives: readonly string[]): Pattern {
  const expression = new RegExp(`^(?:${alternatives.join('|')})$`);
  return { matches: (value) => expression.test(value) };
}
