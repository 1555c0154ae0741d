import { randomBytes } from 'node:crypto';
import type { Socket } from 'node:net';
import { pack, versioned } from './bytes.ts';
import { type ClientKey, expectedProof, grantTicket, signature, type Ticket } from './cephx.ts';
import { type FrameCodec, plainFrames, sealedFrames } from './frames.ts';

/** Response to a command: an error number (0 for success), a message and the output. */
export interface Reply {
  readonly code: number;
  readonly status: string;
  readonly output: string;
}

export interface MonitorOptions {
  readonly fsid: Buffer;
  /** Returns undefined for an unknown client. */
  readonly keyOf: (id: string) => ClientKey | undefined;
  /** 1: crc, 2: secure. */
  readonly modes: readonly number[];
  readonly validSeconds: number;
  /** Returns undefined to send no response. */
  readonly reply: (command: Readonly<Record<string, string>>) => Reply | undefined;
  /** Issued tickets by their blob; shared by the monitors of a cluster. */
  readonly tickets: Map<string, { readonly globalId: bigint; readonly sessionKey: Buffer }>;
  /** Replaces `send` for the messages of a step, so that tests can change or drop them. */
  readonly deliver?: (step: Step, bytes: Buffer, send: (bytes: Buffer) => void) => void;
}

export type Step =
  'banner' | 'hello' | 'challenge' | 'refusal' | 'done' | 'signature' | 'ident' | 'keepalive' | 'map' | 'reply';

/** Tags of frames (doc/dev/msgr2.rst). */
const tags = {
  hello: 1,
  authRequest: 2,
  authBadMethod: 3,
  authReplyMore: 4,
  authRequestMore: 5,
  authDone: 6,
  authSignature: 7,
  clientIdent: 8,
  serverIdent: 9,
  message: 17,
  keepalive: 18,
  keepaliveAck: 19,
} as const;

const EACCES = -13;
const EOPNOTSUPP = -95;
let lastGlobalId = 4100n;

/** Handles a connection. Closes it if the client violates the protocol. */
export function serveMonitor(socket: Socket, options: MonitorOptions): void {
  const connection = new MonitorConnection(socket, options);
  socket.on('error', () => {}).on('data', (chunk: Buffer) => connection.receive(chunk));
}

class MonitorConnection {
  readonly #socket: Socket;
  readonly #options: MonitorOptions;
  #bytes: Buffer = Buffer.alloc(0);
  #frames: FrameCodec = plainFrames;
  #isGreeted = false;
  readonly #received: Buffer[] = [];
  readonly #sent: Buffer[] = [];
  #key: ClientKey | undefined;
  #mode = 0;
  #globalId = 0n;
  #challenge = 0n;
  #ticket: Ticket | undefined;
  #sequence = 0n;

  constructor(socket: Socket, options: MonitorOptions) {
    this.#socket = socket;
    this.#options = options;
    const banner = pack(Buffer.from('ceph v2\n'), [16, 2], [3, 8], [0, 8]);
    this.#send('banner', banner);
    this.#sendFrame('hello', tags.hello, [
      pack([1, 1], packAddress(socket.remoteAddress ?? '', socket.remotePort ?? 0)),
    ]);
  }

  receive(chunk: Buffer): void {
    this.#bytes = Buffer.concat([this.#bytes, chunk]);
    try {
      if (!this.#isGreeted && this.#bytes.length >= 26) {
        this.#received.push(this.#takeBytes(26));
        this.#isGreeted = true;
      }
      if (!this.#isGreeted) return;
      for (let frame = this.#frames.decode(this.#bytes); frame; frame = this.#frames.decode(this.#bytes)) {
        const frameBytes = this.#takeBytes(frame.size);
        if (!this.#ticket) this.#received.push(frameBytes);
        this.#handleFrame(frame.tag, frame.segments);
      }
    } catch {
      this.#socket.destroy();
    }
  }

  #takeBytes(size: number): Buffer {
    const first = this.#bytes.subarray(0, size);
    this.#bytes = this.#bytes.subarray(size);
    return first;
  }

  #send(step: Step, bytes: Buffer): void {
    if (!this.#ticket) this.#sent.push(bytes);
    const send = (changedBytes: Buffer) => this.#socket.write(changedBytes);
    if (this.#options.deliver) this.#options.deliver(step, bytes, send);
    else send(bytes);
  }

  #sendFrame(step: Step, tag: number, segments: readonly Buffer[]): void {
    this.#send(step, this.#frames.encode(tag, segments));
  }

  #handleFrame(tag: number, segments: readonly Buffer[]): void {
    const [first = Buffer.alloc(0)] = segments;
    if (tag === tags.authRequest) this.#onAuthRequest(first);
    else if (tag === tags.authRequestMore) this.#onProof(first.subarray(4));
    else if (tag === tags.authSignature) this.#onSignature(first);
    else if (tag === tags.clientIdent) this.#onIdent();
    else if (tag === tags.message) this.#onMessage(segments);
    else if (tag === tags.keepalive) this.#sendFrame('keepalive', tags.keepaliveAck, [first]);
  }

  #onAuthRequest(request: Buffer): void {
    const clientModes = Array.from({ length: request.readUInt32LE(4) }, (_, i) => request.readUInt32LE(8 + 4 * i));
    const mode = clientModes.find((clientMode) => this.#options.modes.includes(clientMode));
    if (mode === undefined) {
      this.#refuse(EOPNOTSUPP);
      return;
    }
    this.#mode = mode;
    const payload = request.subarray(12 + 4 * clientModes.length);
    this.#key = this.#options.keyOf(payload.subarray(9, 9 + payload.readUInt32LE(5)).toString());
    if (!this.#key) {
      this.#refuse(EACCES);
      return;
    }
    this.#globalId = payload.readBigUInt64LE(payload.length - 8);
    this.#challenge = randomBytes(8).readBigUInt64LE();
    this.#sendFrame('challenge', tags.authReplyMore, [pack({ blob: pack([1, 1], [this.#challenge, 8]) })]);
  }

  #refuse(result: number): void {
    const { modes } = this.#options;
    const allowed = modes.map((mode) => [mode, 4] as const);
    this.#sendFrame('refusal', tags.authBadMethod, [
      pack([2, 4], [result, 4], [1, 4], [2, 4], [modes.length, 4], ...allowed),
    ]);
  }

  #onProof(payload: Buffer): void {
    const [clientChallenge, proof] = [payload.readBigUInt64LE(3), payload.readBigUInt64LE(11)];
    const key = this.#key as ClientKey;
    const blob = payload.subarray(32, 32 + payload.readUInt32LE(28)).toString('hex');
    const previousTicket = this.#options.tickets.get(blob);
    const isProofValid = proof === expectedProof(key, this.#challenge, clientChallenge);
    if (!isProofValid || (this.#globalId !== 0n && previousTicket?.globalId !== this.#globalId)) {
      this.#refuse(EACCES);
      return;
    }
    if (this.#globalId === 0n) this.#globalId = ++lastGlobalId;
    const ticket = grantTicket(key, this.#mode === 2, this.#options.validSeconds, previousTicket?.sessionKey);
    this.#options.tickets.set(ticket.blob.toString('hex'), { globalId: this.#globalId, sessionKey: ticket.sessionKey });
    this.#sendFrame('done', tags.authDone, [pack([this.#globalId, 8], [this.#mode, 4], { blob: ticket.payload })]);
    this.#ticket = ticket;
    if (this.#mode === 2) this.#frames = sealedFrames(ticket.connectionSecret);
    this.#sendFrame('signature', tags.authSignature, [signature(ticket.sessionKey, this.#received)]);
  }

  #onSignature(signed: Buffer): void {
    if (!signature((this.#ticket as Ticket).sessionKey, this.#sent).equals(signed)) throw new Error('wrong signature');
  }

  #onIdent(): void {
    const { localAddress = '', localPort = 0 } = this.#socket;
    const addresses = pack([2, 1], [1, 4], packAddress(localAddress, localPort));
    this.#sendFrame('ident', tags.serverIdent, [
      pack(addresses, [0, 8], [1, 8], [0x3f01cfbdfffdffffn, 8], [0, 8], [0, 8], [0, 8]),
    ]);
  }

  #onMessage([header = Buffer.alloc(0), front = Buffer.alloc(0)]: readonly Buffer[]): void {
    const [tid, type] = [header.readBigUInt64LE(8), header.readUInt16LE(16)];
    if (type === 5) {
      this.#sendMessage('map', 4, 0n, pack({ blob: versioned(9, 6, pack(this.#options.fsid, [1, 4])) }), '');
      return;
    }
    if (type !== 50) return;
    const text = front.subarray(18 + 16 + 4 + 4).toString();
    const reply = this.#options.reply(JSON.parse(text) as Record<string, string>);
    if (!reply) return;
    const ack = pack([0, 8], [0xffff, 2], [0, 8], [reply.code, 4], reply.status, [1, 4], text);
    this.#sendMessage('reply', 51, tid, ack, reply.output);
  }

  #sendMessage(step: Step, type: number, tid: bigint, front: Buffer, data: string): void {
    const header = pack(
      [++this.#sequence, 8],
      [tid, 8],
      [type, 2],
      [127, 2],
      [0, 2],
      [0, 4],
      [0, 2],
      [0, 8],
      [0, 1],
      [0, 2],
      [0, 2],
    );
    this.#sendFrame(step, tags.message, [header, front, Buffer.alloc(0), Buffer.from(data)]);
  }
}

function packAddress(host: string, port: number): Buffer {
  const address = Buffer.from(
    host
      .replace(/^::ffff:/, '')
      .split('.')
      .map(Number),
  );
  const socket = pack([2, 2], Buffer.of(port >> 8, port & 0xff), address, Buffer.alloc(8));
  return pack([1, 1], versioned(1, 1, pack([2, 4], [0, 4], { blob: socket })));
}
