import { yieldIfNeeded } from '../event-loop.ts';
import { LineGrouper, MAX_LINE_BYTES, type RegroupOptions } from './regroup-lines.ts';

export type { RegroupOptions } from './regroup-lines.ts';

export type RegroupResult = Readonly<
  Pick<LineGrouper, 'series' | 'duplicates' | 'impossible' | 'refused' | 'trimmed' | 'skipped'>
>;

/** Amount of text that is read before yielding to the event loop. */
const BATCH_BYTES = 64 * 1024;
const LINE_FEED = 0x0a;
const lineFeed = Buffer.from('\n');

/**
 * Groups a target's own metrics (Prometheus or OpenMetrics text) by family, adds labels, and drops duplicates,
 * timestamps and exemplars. Real servers violate the format, so the parser accepts families in any order or in several
 * places, repeated or missing HELP and TYPE lines, and unescaped label values. It skips and counts invalid lines.
 * @param chunks the text, split only at line ends
 * @throws SourceError `protocol` if there are more invalid lines than samples, as with HTML, JSON or binary data;
 * `too_large` for too many families
 */
export async function regroupText(chunks: Iterable<Buffer>, options: RegroupOptions): Promise<RegroupResult> {
  const grouper = new LineGrouper(options);
  for (const chunk of chunks) {
    for (const lines of lineBatches(chunk)) {
      grouper.read(lines);
      await yieldIfNeeded();
    }
  }
  grouper.end();
  return grouper;
}

/** Splits a text into batches of whole lines. Truncates lines longer than MAX_LINE_BYTES, which are skipped anyway. */
function* lineBatches(text: Buffer): Generator<Buffer> {
  for (let at = 0, end = 0; at < text.length; at = end) {
    end = text.lastIndexOf(LINE_FEED, at + BATCH_BYTES) + 1;
    if (end > at) yield text.subarray(at, end);
    else {
      end = text.indexOf(LINE_FEED, at) + 1 || text.length;
      yield Buffer.concat([text.subarray(at, Math.min(end, at + MAX_LINE_BYTES + 1)), lineFeed]);
    }
  }
}
