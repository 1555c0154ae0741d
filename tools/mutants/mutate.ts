export interface Mutant {
  readonly file: string;
  readonly line: number;
  readonly before: string;
  readonly after: string;
  /** Content of the file with the change. */
  readonly text: string;
}

/** Replacements that keep the syntax valid. Spaces distinguish operators from types and arrows. */
const replacements: readonly (readonly [pattern: RegExp, replacement: string])[] = [
  [/ === /g, ' !== '],
  [/ !== /g, ' === '],
  [/ && /g, ' || '],
  [/ \|\| /g, ' && '],
  [/ < /g, ' <= '],
  [/ <= /g, ' < '],
  [/ > /g, ' >= '],
  [/ >= /g, ' > '],
  [/ \+ /g, ' - '],
  [/ - /g, ' + '],
  [/ \* /g, ' / '],
  [/\btrue\b/g, 'false'],
  [/\bfalse\b/g, 'true'],
  [/\bMath\.max\b/g, 'Math.min'],
  [/\bMath\.min\b/g, 'Math.max'],
  [/\.some\(/g, '.every('],
  [/\.every\(/g, '.some('],
  [/(?<=[(!&|?] ?|return )!(?=[\w(#])/g, ''],
  [/(?<=[ ([])0(?=[;,) \]])/g, '1'],
  [/(?<=[ ([])1(?=[;,) \]])/g, '0'],
];

const isCode = (line: string): boolean =>
  !/^\s*(?:\/\/|\/?\*|import\b|export \{|\} from)/.test(line) && !/\bhelp:/.test(line);

/** Hides quoted sentences, such as HELP texts, and keeps the columns of the rest. */
const hideSentences = (line: string): string =>
  line.replaceAll(/'[^']* [^']*\.'/g, (sentence) => '_'.repeat(sentence.length));

/** All mutants of a source file. Comments, imports and HELP texts are not changed. */
export function mutantsOf(file: string, source: string): Mutant[] {
  const lines = source.split('\n');
  return lines.flatMap((line, index) =>
    !isCode(line)
      ? []
      : replacements.flatMap(([pattern, replacement]) =>
          [...hideSentences(line).matchAll(pattern)].map(({ 0: match, index: column }) => {
            const changedLine = line.slice(0, column) + replacement + line.slice(column + match.length);
            const text = lines.toSpliced(index, 1, changedLine).join('\n');
            return { file, line: index + 1, before: line.trim(), after: changedLine.trim(), text };
          }),
        ),
  );
}
