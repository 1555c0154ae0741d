const STRING = /"(?:[^"\\]|\\.)*"/.source;
const MATCHERS = `\\{(?:${STRING}|[^}"])*\\}`;

/** The parts of an expression that contain words, but select nothing. */
const OTHER = [
  STRING,
  /\[[^\]]*\]|\d[\w.]*/.source,
  /(?:by|without|on|ignoring|group_left|group_right)\s*\([^)]*\)/.source,
  /(?:and|or|unless|bool|offset|group_left|group_right)\b/.source,
  /\w+(?=\s*\(|\s+(?:by|without)\b)/.source,
].join('|');

const TOKEN = new RegExp(`${OTHER}|([a-zA-Z_][\\w:]*)(${MATCHERS})?|(${MATCHERS})`, 'g');

/**
 * Adds a matcher to the selectors of one of our own expressions. It is no parser for all of PromQL.
 * @param matcherFor takes the name of the metric, if the selector starts with one
 */
export function withMatcher(expr: string, matcherFor: (metric: string) => string | undefined): string {
  return expr.replaceAll(TOKEN, (token, name: string | undefined, ofName?: string, alone?: string) => {
    const matcher = (name ?? alone) && matcherFor(name ?? '');
    if (!matcher) return token;
    const own = (ofName ?? alone)?.slice(1, -1);
    return `${name ?? ''}{${own ? `${own}, ` : ''}${matcher}}`;
  });
}
