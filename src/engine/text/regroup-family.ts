import type { MetricType } from '../metric.ts';
import { requireAtMost } from '../size-limits.ts';
import type { FamilyText, OpenFamily } from './family-text.ts';
import { hashLabelName } from './regroup-scan.ts';

const helpOrTypeLine = /^[ \t]*#[ \t]*(HELP|TYPE)[ \t]+([a-zA-Z_:][a-zA-Z0-9_:]*)[ \t]*(.*)$/s;

/** Maps types of the text format and OpenMetrics to types of the text format 0.0.4. */
const textFormatTypes = new Map<string | undefined, MetricType>([
  ['gauge', 'gauge'],
  ['counter', 'counter'],
  ['histogram', 'histogram'],
  ['gaugehistogram', 'histogram'],
  ['summary', 'summary'],
  ['info', 'gauge'],
  ['stateset', 'gauge'],
]);

/** Suffixes of sample names that are not part of the family name, by declared type. */
const sampleSuffixes = new Map<string | undefined, readonly string[]>([
  ['histogram', ['_bucket', '_sum', '_count']],
  ['gaugehistogram', ['_bucket']],
  ['summary', ['_sum', '_count']],
]);

/** Suffixes that are part of the family name in the text format but not in OpenMetrics. */
const familySuffixes = new Map<string | undefined, string>([
  ['counter', '_total'],
  ['info', '_info'],
]);

/** Each family has its own buffer. Ceph has about 500. */
const MAX_FAMILIES = 10_000;

interface Declaration {
  type: string | undefined;
  help: string | undefined;
}

const undeclared: Declaration = { type: undefined, help: undefined };

export interface TextRules {
  /** Returns false for families to drop. Called once per family. */
  readonly keep?: ((family: string) => boolean) | undefined;
  /** Allowed labels of a family. Others are removed from its samples. Undefined keeps all. */
  readonly labelsOf?: ((family: string) => readonly string[] | undefined) | undefined;
  /** If true, only samples of this family may follow its TYPE or HELP line, until those of the next family. */
  readonly isStrict?: ((family: string) => boolean) | undefined;
}

/** Where the samples with a given name are written. */
export interface Destination {
  /** False if `keep` drops the samples. */
  readonly isKept: boolean;
  /** The first call fixes the type of the family, so it needs a valid sample. Returns undefined for a reserved name. */
  readonly open: () => FamilyText | undefined;
  /** Allowed labels, as names and as hashes for a LabelScanner. */
  readonly labels?: ReadonlySet<string>;
  readonly labelHashes?: Int32Array;
}

/** Reads the HELP and TYPE lines of a text and finds the family of each sample. */
export class TextFamilies {
  readonly #openFamily: OpenFamily;
  readonly #rules: TextRules;
  readonly #declarations = new Map<string, Declaration>();
  readonly #destinations = new Map<string, Destination>();
  /** Family of the current section (the lines after a TYPE or HELP line). Only set if `isStrict` is true for it. */
  #sectionFamily: string | undefined;

  constructor(open: OpenFamily, rules: TextRules) {
    this.#openFamily = open;
    this.#rules = rules;
  }

  /** Reads a comment. The first HELP and the first TYPE of a family are used; other comments are ignored. */
  readComment(comment: string): void {
    const [, keyword, name, text = ''] = helpOrTypeLine.exec(comment) ?? [];
    if (name === undefined) return;
    const family = this.#declarations.get(name) ?? { ...undeclared };
    if (keyword === 'TYPE') family.type ??= text.trim().toLowerCase();
    else family.help ??= unescapeHelp(text.trimEnd());
    this.#declarations.set(name, family);
    requireAtMost(this.#declarations.size, MAX_FAMILIES, 'metric families');
    this.#sectionFamily = this.#rules.isStrict?.(name) ? name : undefined;
  }

  /** Whether samples of this name are allowed in the current section. */
  isAllowedInSection(sampleName: string): boolean {
    if (this.#sectionFamily === undefined || sampleName === this.#sectionFamily) return true;
    return this.#resolve(sampleName).declared === this.#declarations.get(this.#sectionFamily);
  }

  destinationOf(sampleName: string): Destination {
    const cached = this.#destinations.get(sampleName);
    if (cached) return cached;
    const { name } = this.#resolve(sampleName);
    const { keep, labelsOf } = this.#rules;
    const labels = labelsOf?.(name);
    let opened: { readonly text: FamilyText | undefined } | undefined;
    const destination = {
      isKept: keep?.(name) ?? true,
      open: () => {
        opened ??= { text: this.#openFamilyOf(sampleName) };
        return opened.text;
      },
      ...(labels ? { labels: new Set(labels), labelHashes: Int32Array.from(labels, hashLabelName) } : {}),
    };
    this.#destinations.set(sampleName, destination);
    requireAtMost(this.#destinations.size, MAX_FAMILIES, 'metric families');
    return destination;
  }

  #openFamilyOf(sampleName: string): FamilyText | undefined {
    const { name, declared } = this.#resolve(sampleName);
    const [type, help] = [textFormatTypes.get(declared.type) ?? 'untyped', declared.help ?? ''];
    const family = this.#openFamily({ name, type, help });
    if (!family || name === sampleName || family.header.type === type) return family;
    // An earlier sample has opened `h` with another type, so it cannot contain `h_bucket`.
    return this.#openFamily({ name: sampleName, type: 'untyped', help });
  }

  #resolve(name: string): { name: string; declared: Declaration } {
    const exactMatch = this.#declarations.get(name);
    if (exactMatch) return { name, declared: exactMatch };
    const underscore = name.lastIndexOf('_');
    const [base, suffix] = [name.slice(0, underscore), name.slice(underscore)];
    const declared = this.#declarations.get(base);
    if (declared && sampleSuffixes.get(declared.type)?.includes(suffix)) return { name: base, declared };
    if (declared && familySuffixes.get(declared.type) === suffix) return { name, declared };
    return { name, declared: undeclared };
  }
}

/** In HELP, the text format escapes backslashes and line feeds. OpenMetrics also escapes double quotes. */
const unescapeHelp = (text: string): string =>
  text.replaceAll(/\\([\\n"])/g, (_, char: string) => (char === 'n' ? '\n' : char));
