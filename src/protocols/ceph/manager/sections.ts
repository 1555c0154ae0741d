const LF = 10;
const HASH = 35;
const SPACE = 32;
const OPEN_BRACE = 123;

/** Byte range of a metrics text; `end` is exclusive. */
export interface Section {
  readonly start: number;
  readonly end: number;
}

/**
 * Skips unwanted families without parsing them, because a manager exposes 465 families. The text alternates between
 * comments and samples. A block of samples is skipped if its first and last sample have the same unwanted name. The
 * result can still contain unwanted lines.
 */
export function* wantedSections(text: Buffer, isWanted: (family: string) => boolean): Generator<Section> {
  for (let start = 0, end = 0; start < text.length; start = end) {
    const firstSample = skipComments(text, start);
    end = findComment(text, firstSample);
    if (firstSample === end) continue;
    const name = nameAt(text, firstSample);
    if (isWanted(name) || name !== nameAt(text, lastLineStart(text, end))) yield { start, end };
  }
}

function skipComments(text: Buffer, start: number): number {
  let offset = start;
  while (text[offset] === HASH) {
    const lineEnd = text.indexOf(LF, offset);
    if (lineEnd < 0) return text.length;
    offset = lineEnd + 1;
  }
  return offset;
}

function findComment(text: Buffer, start: number): number {
  let offset = text.indexOf(HASH, start);
  while (offset > start && text[offset - 1] !== LF) offset = text.indexOf(HASH, offset + 1);
  return offset < 0 ? text.length : offset;
}

const lastLineStart = (text: Buffer, end: number): number => text.lastIndexOf(LF, end - 2) + 1;

/** Returns the metric name of a sample line. */
function nameAt(text: Buffer, start: number): string {
  let end = start;
  while (end < text.length && text[end] !== OPEN_BRACE && text[end] !== SPACE && text[end] !== LF) end++;
  return text.toString('latin1', start, end);
}
