import { yieldNow } from '../event-loop.ts';
import { LineGrouper, MAX_LINE_BYTES, type RegroupOptions } from './regroup-lines.ts';

export type { RegroupOptions } from './regroup-lines.ts';

export type RegroupResult = Readonly<
  Pick<LineGrouper, 'series' | 'duplicates' | 'impossible' | 'refused' | 'trimmed' | 'skipped'>
>;

/** Amount of text that is read before yielding to the event loop. */
const RUN_BYTES = 64 * 1024;
const LINE_FEED = 0x0a;
const lineFeed = Buffer.from('\n');

/**
 * Sorts native metrics in the Prometheus or OpenMetrics text format by family, adds labels, and drops duplicates, timestamps
 * and exemplars. It is tolerant, because real servers are not strict: families can be in any order and in several places, HELP
 * and TYPE can be repeated or missing, label values can be unescaped, and invalid lines are skipped and counted.
 * @param parts the text, split only at line ends
 * @throws SourceError `protocol` if there are more invalid lines than samples, as with HTML, JSON or binary data
 */
export async function regroupText(parts: Iterable<Buffer>, options: RegroupOptions): Promise<RegroupResult> {
  const grouper = new LineGrouper(options);
  for (const part of parts) {
    for (const lines of runsOfLines(part)) {
      grouper.read(lines);
      await yieldNow();
    }
  }
  grouper.end();
  return grouper;
}

/** Splits a text into runs of complete lines. Shortens lines of more than MAX_LINE_BYTES, which are skipped anyway. */
function* runsOfLines(text: Buffer): Generator<Buffer> {
  for (let at = 0, end = 0; at < text.length; at = end) {
    end = text.lastIndexOf(LINE_FEED, at + RUN_BYTES) + 1;
    if (end > at) yield text.subarray(at, end);
    else {
      end = text.indexOf(LINE_FEED, at) + 1 || text.length;
      yield Buffer.concat([text.subarray(at, Math.min(end, at + MAX_LINE_BYTES + 1)), lineFeed]);
    }
  }
}
