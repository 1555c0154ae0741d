/**
 * Protocol of FRR's `.vty` sockets (FRR lib/vty.c, vtysh_read and vtysh_flush):
 * - request: the command and a NUL, without greeting or echo;
 * - reply: text without NUL, then the bytes 00 00 00 SS, where SS is the status of the command.
 */

/**
 * CMD_WARNING (FRR lib/command.h). A higher status means that the command is unknown, ambiguous or incomplete.
 * A reply can contain text whatever its status, and status 0 does not imply valid JSON.
 */
export const WARNING_STATUS = 1;

export interface VtyReply {
  readonly status: number;
  readonly text: string;
  /** Size of the text on the wire. `text` is empty if this exceeds the decoder's `maxBytes`. */
  readonly bytes: number;
}

const TRAILER_LENGTH = 4;

export function encodeCommand(text: string): Buffer {
  if (/[\0\r\n]/.test(text)) throw new TypeError('a command must be one line');
  return Buffer.from(`${text}\0`, 'utf8');
}

/** Decodes a reply that arrives in chunks. */
export class ReplyDecoder {
  readonly #maxBytes: number;
  #chunks: Uint8Array[] = [];
  #trailer: number[] = [];
  #bytes = 0;

  /** @param maxBytes a longer text is discarded, but still read to its end, because disconnecting can crash FRR */
  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  /**
   * Returns the reply when it is complete.
   * @throws Error if the trailer is invalid or more bytes follow it
   */
  push(chunk: Uint8Array): VtyReply | undefined {
    const rest = this.#trailer.length === 0 ? this.#takeText(chunk) : chunk;
    const trailer = this.#trailer;
    trailer.push(...rest.subarray(0, TRAILER_LENGTH + 1));
    if (trailer.slice(0, 3).some((byte) => byte !== 0)) throw new Error('no status after the text');
    if (trailer.length > TRAILER_LENGTH || rest.length > TRAILER_LENGTH)
      throw new Error('bytes after the end of the reply');
    if (trailer.length < TRAILER_LENGTH) return undefined;
    return { status: trailer[3] as number, text: utf8.decode(Buffer.concat(this.#chunks)), bytes: this.#bytes };
  }

  /** Stores the text at the start of the chunk, and returns the remaining bytes. */
  #takeText(chunk: Uint8Array): Uint8Array {
    const end = chunk.indexOf(0);
    const text = end < 0 ? chunk : chunk.subarray(0, end);
    this.#bytes += text.length;
    if (this.#bytes > this.#maxBytes) this.#chunks = [];
    else if (text.length > 0) this.#chunks.push(text);
    return chunk.subarray(text.length);
  }
}

const utf8 = new TextDecoder('utf-8', { ignoreBOM: true });
