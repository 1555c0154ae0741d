import { type Attribute, failsAlways } from '../../../ata-attributes.ts';
import { type JsonObject, numberIn, objectIn, objectsIn, textIn } from '../../../json.ts';

/** Findings show the name, so it is cut to what smartctl allows. */
const namePattern = /^[!-~]{1,32}/;

export const decodeAttributes = (sample: JsonObject): readonly Attribute[] =>
  objectsIn(objectIn(sample, 'ata_smart_attributes'), 'table').map((row) => {
    const value = numberIn(row, 'value');
    // A raw value can pack several counters, which smartctl prints as `0 (2000 0)` or `0/17`.
    const [, first] = /^(\d+)[ /]/.exec(textIn(objectIn(row, 'raw'), 'string') ?? '') ?? [];
    return {
      id: numberIn(row, 'id') ?? 0,
      name: namePattern.exec(textIn(row, 'name') ?? '')?.[0] ?? '',
      value,
      raw: first === undefined ? numberIn(objectIn(row, 'raw'), 'value') : Number(first),
      failsNow: textIn(row, 'when_failed') === 'now' && !failsAlways(value, numberIn(row, 'thresh')),
      isPrefailure: objectIn(row, 'flags')['prefailure'] === true,
    };
  });
