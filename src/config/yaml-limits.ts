import { type CST, Lexer, type LineCounter, Parser } from 'yaml';

/** A configuration with 10,000 BMCs has about 50,000 values and 6 levels. */
const MAX_VALUES = 200_000;
const MAX_DEPTH = 64;
/** The search for duplicate keys compares each key with all others. */
const MAX_KEYS = 5000;

interface Excess {
  readonly offset: number;
  readonly message: string;
}

/** Returns the syntax tree, or the first place at which the text exceeds a limit, before it exhausts memory or stack. */
export function parseWithinLimits(text: string, lines: LineCounter): CST.Token[] | Excess {
  const parser = new Parser(lines.addNewLine);
  lines.addNewLine(0);
  const tokens: CST.Token[] = [];
  let values = 0;
  for (const lexeme of new Lexer().lex(text)) {
    for (const token of parser.next(lexeme)) tokens.push(token);
    const { offset, stack } = parser;
    const top = stack.at(-1);
    const isMapping = top?.type === 'block-map' || (top?.type === 'flow-collection' && top.start.source === '{');
    if (/^[-:,[{?]$/.test(lexeme)) values++;
    if (values > MAX_VALUES) return { offset, message: `the file has more than the limit of ${MAX_VALUES} values` };
    if (stack.length > MAX_DEPTH)
      return { offset, message: `this is nested deeper than the limit of ${MAX_DEPTH} levels` };
    if (isMapping && top.items.length > MAX_KEYS)
      return { offset, message: `this mapping has more than the limit of ${MAX_KEYS} keys` };
  }
  return [...tokens, ...parser.end()];
}
