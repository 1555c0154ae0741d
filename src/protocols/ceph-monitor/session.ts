import { raceAbort } from '../../engine/abort.ts';
import { SourceError } from '../../engine/errors.ts';
import type { Identity } from './cephx.ts';
import { type Frame, tags } from './frame.ts';
import type { FrameStream } from './frame-stream.ts';
import {
  type CommandResult,
  decodeMessage,
  decodeMonCommandAck,
  decodeMonMapFsid,
  encodeKeepalive,
  encodeMessage,
  encodeMonCommand,
  type Message,
  messageTypes,
} from './messages.ts';

export interface SessionOptions {
  readonly keepaliveMs: number;
  /** The session ends if nothing was received for this time. */
  readonly silenceMs: number;
}

interface PendingCommand {
  readonly command: string;
  readonly resolve: (answer: CommandResult) => void;
  readonly reject: (error: SourceError) => void;
  hasTimedOut: boolean;
}

const EMPTY = Buffer.alloc(0);

/** A connection to a monitor after the login. Cannot be reopened. */
export class Session {
  readonly identity: Identity;
  readonly #frames: FrameStream;
  readonly #pending = new Map<bigint, PendingCommand>();
  readonly #keepaliveTimer: NodeJS.Timeout;
  #fsid: Promise<Buffer> | undefined;
  #onMonMap: (front: Buffer) => void = () => {};
  #sequence = 0n;
  #tid = 0n;
  #closeReason: SourceError | undefined;
  #silentMs = 0;

  constructor(frames: FrameStream, identity: Identity, { keepaliveMs, silenceMs }: SessionOptions) {
    this.#frames = frames;
    this.identity = identity;
    void frames.closed.then((reason) => this.#end(reason));
    this.#keepaliveTimer = setInterval(() => this.#keepAlive(keepaliveMs, silenceMs), keepaliveMs).unref();
    frames.listen((frame) => this.#receive(frame));
  }

  get isOpen(): boolean {
    return this.#closeReason === undefined;
  }

  /**
   * Whether the command has timed out but is still pending in the monitor. While no manager is active, a monitor
   * queues the commands that need one.
   */
  isStuck(command: string): boolean {
    return [...this.#pending.values()].some((pending) => pending.command === command && pending.hasTimedOut);
  }

  /**
   * @param command JSON
   * @throws SourceError `timeout` if the signal aborts, or the error that ended the session
   */
  async run(command: string, signal: AbortSignal): Promise<CommandResult> {
    const fsid = await this.#readFsid(signal);
    if (this.#closeReason) throw this.#closeReason;
    if (signal.aborted) throw new SourceError('timeout', 'timed out before the command was sent');
    const tid = ++this.#tid;
    const answer = new Promise<CommandResult>((resolve, reject) => {
      this.#pending.set(tid, { command, resolve, reject, hasTimedOut: false });
    });
    this.#send({ type: messageTypes.monCommand, tid, front: encodeMonCommand(fsid, command), data: EMPTY });
    return raceAbort(answer, signal, () => {
      // The command stays pending until its late response arrives, so that `isStuck` can detect it.
      const pending = this.#pending.get(tid);
      if (pending) pending.hasTimedOut = true;
      return new SourceError('timeout', 'command timed out');
    });
  }

  close(reason: SourceError = new SourceError('closed', 'the session was closed')): void {
    this.#frames.end(reason);
    this.#end(reason);
  }

  /** Each command must contain the fsid of the cluster. It is read from the monitor map, which is requested once. */
  async #readFsid(signal: AbortSignal): Promise<Buffer> {
    this.#fsid ??= new Promise((resolve, reject) => {
      this.#onMonMap = (front) => resolve(decodeMonMapFsid(front));
      void this.#frames.closed.then(reject);
      this.#send({ type: messageTypes.monGetMap, tid: 0n, front: EMPTY, data: EMPTY });
    });
    return raceAbort(this.#fsid, signal, () => new SourceError('timeout', 'request for the monitor map timed out'));
  }

  #send(message: Message): void {
    this.#frames.send(tags.message, ...encodeMessage(++this.#sequence, message));
  }

  #keepAlive(keepaliveMs: number, silenceMs: number): void {
    this.#silentMs += keepaliveMs;
    if (this.#silentMs > silenceMs)
      this.close(new SourceError('timeout', `the monitor was silent for ${silenceMs / 1000} s`));
    else this.#frames.send(tags.keepalive, encodeKeepalive(Number(this.#sequence & 0xffffffffn)));
  }

  #receive({ tag, segments }: Frame): void {
    this.#silentMs = 0;
    if (tag === tags.message) this.#receiveMessage(segments);
    else if (tag === tags.keepalive) this.#frames.send(tags.keepaliveAck, segments[0] as Buffer);
    else if (tag !== tags.keepaliveAck && tag !== tags.ack)
      throw new SourceError('protocol', `unexpected frame ${tag} in an open session`);
  }

  #receiveMessage(segments: readonly Buffer[]): void {
    const message = decodeMessage(segments);
    if (message.type === messageTypes.monMap) this.#onMonMap(message.front);
    if (message.type !== messageTypes.monCommandAck) return;
    this.#pending.get(message.tid)?.resolve(decodeMonCommandAck(message));
    this.#pending.delete(message.tid);
  }

  #end(reason: SourceError): void {
    if (this.#closeReason) return;
    this.#closeReason = reason;
    clearInterval(this.#keepaliveTimer);
    for (const { reject } of this.#pending.values()) reject(reason);
    this.#pending.clear();
  }
}
