import { SourceError } from '../../../engine/errors.ts';
import { parseJson } from '../../json.ts';

/** The largest response, `perf schema`, is about 90 kB. */
const MAX_ANSWER_BYTES = 16 * 1024 * 1024;

/** A command is a JSON object with the command as `prefix`, terminated by NUL (src/common/admin_socket.cc). */
export const encodeCommand = (prefix: string): Buffer =>
  Buffer.from(`${JSON.stringify({ prefix, format: 'json' })}\0`, 'utf8');

/** A response is a big-endian u32 length followed by the text. Returns undefined until it is complete. */
export function decodeAnswer(bytes: Buffer): string | undefined {
  if (bytes.length < 4) return undefined;
  const length = bytes.readUInt32BE(0);
  if (length > MAX_ANSWER_BYTES) throw new SourceError('too_large', `response of ${length} bytes`);
  return bytes.length < 4 + length ? undefined : bytes.toString('utf8', 4, 4 + length);
}

/** Parses a response. On error, a daemon sends an empty text or one like "ERROR: (22) Invalid argument". */
export function parseAnswer(text: string): unknown {
  if (text === '' || text.startsWith('ERROR:')) {
    throw new SourceError('unsupported', text === '' ? 'empty response' : (text.split('\n', 1)[0] as string));
  }
  try {
    return parseJson(text);
  } catch (cause) {
    if (cause instanceof SourceError) throw cause;
    throw new SourceError('protocol', 'the response is not JSON', { cause });
  }
}
