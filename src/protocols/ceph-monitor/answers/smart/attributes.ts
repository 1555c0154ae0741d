import { type Item, itemAt, itemsAt, numberAt, textAt } from '../json.ts';

/** A SMART attribute of an ATA drive. */
export interface Attribute {
  readonly id: number;
  /** From smartctl's database. A drive that is not in it gets default names, which may be wrong. */
  readonly name: string;
  /** The normalized value. */
  readonly value: number | undefined;
  readonly raw: number | undefined;
  readonly failsNow: boolean;
  /** Whether it counts for the self-assessment. */
  readonly isPrefailure: boolean;
}

/** Findings show the name, so it is cut to what smartctl allows. */
const namePattern = /^[!-~]{1,32}/;

export const decodeAttributes = (sample: Item): readonly Attribute[] =>
  itemsAt(itemAt(sample, 'ata_smart_attributes'), 'table').map((row) => {
    const value = numberAt(row, 'value');
    // A raw value can pack several counters, which smartctl prints as `0 (2000 0)` or `0/17`.
    const [, first] = /^(\d+)[ /]/.exec(textAt(itemAt(row, 'raw'), 'string') ?? '') ?? [];
    // Some of Kingston's SSDs have the initial value as a threshold.
    const failsAlways = value === 100 && numberAt(row, 'thresh') === 100;
    return {
      id: numberAt(row, 'id') ?? 0,
      name: namePattern.exec(textAt(row, 'name') ?? '')?.[0] ?? '',
      value,
      raw: first === undefined ? numberAt(itemAt(row, 'raw'), 'value') : Number(first),
      failsNow: textAt(row, 'when_failed') === 'now' && !failsAlways,
      isPrefailure: itemAt(row, 'flags')['prefailure'] === true,
    };
  });
