import { SourceError } from '../engine/errors.ts';

/** JSON.parse takes up to a microsecond for each list and object, and blocks the event loop. */
const MAX_LISTS_AND_OBJECTS = 100_000;

/** Shorter texts cannot contain that many lists and objects. */
const MIN_CHECKED_LENGTH = 64 * 1024;

/**
 * Like JSON.parse, but rejects responses with so many brackets that they would block the event loop for seconds.
 * @throws SourceError `too_large`, or a SyntaxError whose message quotes part of `text`
 */
export function parseJson(text: string): unknown {
  if (text.length > MIN_CHECKED_LENGTH && hasTooManyBrackets(text))
    throw new SourceError('too_large', `the response has more than ${MAX_LISTS_AND_OBJECTS} lists and objects`);
  return JSON.parse(text);
}

/** Whether `code` is the character code of [ or {. */
export const isOpeningBracket = (code: number): boolean => code === 0x5b || code === 0x7b;

function hasTooManyBrackets(text: string): boolean {
  let count = 0;
  for (let index = 0; index < text.length; index++)
    if (isOpeningBracket(text.charCodeAt(index)) && ++count > MAX_LISTS_AND_OBJECTS) return true;
  return false;
}

/** The responses of supported servers are nested at most a dozen levels deep. */
const MAX_DEPTH = 100;

/** Call on entering a list or object. @throws SourceError `protocol` if the new depth exceeds `MAX_DEPTH` */
export function incrementDepth(depth: number): number {
  if (depth >= MAX_DEPTH) throw new SourceError('protocol', `the response has more than ${MAX_DEPTH} nested levels`);
  return depth + 1;
}
