import { type Attribute, failsAlways } from '../../../ata-attributes.ts';
import { type Item, itemAt, itemsAt, numberAt, textAt } from '../json.ts';

/** Findings show the name, so it is cut to what smartctl allows. */
const namePattern = /^[!-~]{1,32}/;

export const decodeAttributes = (sample: Item): readonly Attribute[] =>
  itemsAt(itemAt(sample, 'ata_smart_attributes'), 'table').map((row) => {
    const value = numberAt(row, 'value');
    // A raw value can pack several counters, which smartctl prints as `0 (2000 0)` or `0/17`.
    const [, first] = /^(\d+)[ /]/.exec(textAt(itemAt(row, 'raw'), 'string') ?? '') ?? [];
    return {
      id: numberAt(row, 'id') ?? 0,
      name: namePattern.exec(textAt(row, 'name') ?? '')?.[0] ?? '',
      value,
      raw: first === undefined ? numberAt(itemAt(row, 'raw'), 'value') : Number(first),
      failsNow: textAt(row, 'when_failed') === 'now' && !failsAlways(value, numberAt(row, 'thresh')),
      isPrefailure: itemAt(row, 'flags')['prefailure'] === true,
    };
  });
