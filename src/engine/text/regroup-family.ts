import type { MetricType } from '../metric.ts';
import type { FamilyText, OpenFamily } from './family-text.ts';
import { hashLabelName } from './regroup-scan.ts';

const metadata = /^[ \t]*#[ \t]*(HELP|TYPE)[ \t]+([a-zA-Z_:][a-zA-Z0-9_:]*)[ \t]*(.*)$/s;

/** Maps types of the text format and OpenMetrics to types of the text format 0.0.4. */
const types = new Map<string | undefined, MetricType>([
  ['gauge', 'gauge'],
  ['counter', 'counter'],
  ['histogram', 'histogram'],
  ['gaugehistogram', 'histogram'],
  ['summary', 'summary'],
  ['info', 'gauge'],
  ['stateset', 'gauge'],
]);

/** Suffixes of sample names that are not part of the family name, by declared type. */
const partSuffixes = new Map<string | undefined, readonly string[]>([
  ['histogram', ['_bucket', '_sum', '_count']],
  ['gaugehistogram', ['_bucket']],
  ['summary', ['_sum', '_count']],
]);

/** Suffixes that are part of the family name in the text format but not in OpenMetrics. */
const nameSuffixes = new Map<string | undefined, string>([
  ['counter', '_total'],
  ['info', '_info'],
]);

interface Declared {
  type: string | undefined;
  help: string | undefined;
}

const undeclared: Declared = { type: undefined, help: undefined };

export interface TextRules {
  /** Returns false for families to drop. Called once per family. */
  readonly keep?: ((family: string) => boolean) | undefined;
  /** Allowed labels of a family. Others are removed from its samples. Undefined keeps all. */
  readonly labelsOf?: ((family: string) => readonly string[] | undefined) | undefined;
  /** Whether the lines after TYPE or HELP may only contain samples of that family. */
  readonly isStrict?: ((family: string) => boolean) | undefined;
}

/** The family text to which the samples with one name are written. */
export interface Destination {
  /** Undefined if the samples are dropped. */
  readonly text: FamilyText | undefined;
  /** Allowed labels, as names and as hashes for a LabelScanner. */
  readonly labels?: ReadonlySet<string>;
  readonly labelHashes?: Int32Array;
}

/** Reads the HELP and TYPE lines of a text and finds the family of each sample. */
export class TextFamilies {
  readonly #open: OpenFamily;
  readonly #rules: TextRules;
  readonly #declared = new Map<string, Declared>();
  readonly #bySample = new Map<string, Destination>();
  /** Family of the current section (the lines after its TYPE or HELP), if `isStrict` applies to it. */
  #section: string | undefined;

  constructor(open: OpenFamily, rules: TextRules) {
    this.#open = open;
    this.#rules = rules;
  }

  /** Reads a comment. The first HELP and the first TYPE of a family are used; other comments are ignored. */
  declare(comment: string): void {
    const [, keyword, name, text = ''] = metadata.exec(comment) ?? [];
    if (name === undefined) return;
    const family = this.#declared.get(name) ?? { ...undeclared };
    if (keyword === 'TYPE') family.type ??= text.trim().toLowerCase();
    else family.help ??= unescapeHelp(text.trimEnd());
    this.#declared.set(name, family);
    this.#section = this.#rules.isStrict?.(name) ? name : undefined;
  }

  /** Whether samples of this name are allowed in the current section. */
  isAllowedInSection(sampleName: string): boolean {
    if (this.#section === undefined || sampleName === this.#section) return true;
    return this.#resolve(sampleName).declared === this.#declared.get(this.#section);
  }

  of(sampleName: string): Destination {
    const known = this.#bySample.get(sampleName);
    if (known) return known;
    const { name, declared } = this.#resolve(sampleName);
    const header = { name, type: types.get(declared.type) ?? 'untyped', help: declared.help ?? '' };
    const { keep, labelsOf } = this.#rules;
    const labels = labelsOf?.(name);
    const destination = {
      text: (keep?.(name) ?? true) ? this.#open(header) : undefined,
      ...(labels ? { labels: new Set(labels), labelHashes: Int32Array.from(labels, hashLabelName) } : {}),
    };
    this.#bySample.set(sampleName, destination);
    return destination;
  }

  #resolve(name: string): { name: string; declared: Declared } {
    const exact = this.#declared.get(name);
    if (exact) return { name, declared: exact };
    const underscore = name.lastIndexOf('_');
    const [base, suffix] = [name.slice(0, underscore), name.slice(underscore)];
    const declared = this.#declared.get(base);
    if (declared && partSuffixes.get(declared.type)?.includes(suffix)) return { name: base, declared };
    if (declared && nameSuffixes.get(declared.type) === suffix) return { name, declared };
    return { name, declared: undeclared };
  }
}

/** In HELP, the text format escapes backslashes and line feeds. OpenMetrics also escapes double quotes. */
const unescapeHelp = (text: string): string =>
  text.replaceAll(/\\([\\n"])/g, (_, char: string) => (char === 'n' ? '\n' : char));
