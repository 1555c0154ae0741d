import { mkdtempSync, rmSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';

export interface VtyReplySize {
  readonly command: string;
  readonly bytes: number;
}

/** A proxy between a client and a daemon of FRR, which records replies. */
export interface VtyRelay {
  /** Address for the client. */
  readonly path: string;
  /** Complete replies, in order. */
  readonly replies: readonly VtyReplySize[];
  /**
   * Number of times that a client disconnected during a reply. The daemon does not notice, because the proxy reads it
   * to the end.
   */
  readonly hangUps: number;
  close(): Promise<void>;
}

export interface VtyPace {
  /** Size of reads from a reply, and the pause between them. */
  readonly bytes: number;
  readonly pauseMs: number;
}

/** @param pace simulates a slow client towards the daemon */
export async function startVtyRelay(daemon: string, pace: VtyPace = { bytes: 65536, pauseMs: 0 }): Promise<VtyRelay> {
  const folder = mkdtempSync(join(tmpdir(), 'rackwatch-relay-'));
  const path = join(folder, basename(daemon));
  const replies: VtyReplySize[] = [];
  const clients = new Set<Socket>();
  let hangUps = 0;
  const server = createServer((client) => {
    clients.add(client);
    const stream = openStream(daemon, pace, client, (reply) => replies.push(reply));
    client.on('data', (chunk: Buffer) => stream.send(chunk));
    client.on('error', () => client.destroy());
    client.on('close', () => {
      clients.delete(client);
      if (stream.leave()) hangUps++;
    });
  });
  await new Promise<void>((resolve) => server.listen(path, resolve));
  return {
    path,
    replies,
    get hangUps() {
      return hangUps;
    },
    async close() {
      for (const client of clients) client.destroy();
      await new Promise((resolve) => server.close(resolve));
      rmSync(folder, { recursive: true });
    },
  };
}

/** Connection to the daemon for a client. */
function openStream(path: string, pace: VtyPace, client: Socket, onReply: (reply: VtyReplySize) => void) {
  let request = '';
  let bytes = 0;
  /** Number of received bytes of the end of the reply, which is three NULs and the status. */
  let endBytes = 0;
  let hasClientLeft = false;
  const forward = (chunk: Buffer) => {
    for (const byte of chunk) {
      bytes++;
      if (endBytes > 0 || byte === 0) endBytes++;
      if (endBytes < 4) continue;
      onReply({ command: request.slice(0, -1), bytes });
      request = '';
      bytes = 0;
      endBytes = 0;
    }
    if (client.writable) client.write(chunk);
    if (hasClientLeft && request === '') upstream.destroy();
  };
  const upstream: Socket = connect({
    path,
    onread: {
      buffer: Buffer.alloc(pace.bytes),
      callback: (count, buffer) => {
        forward(Buffer.from(buffer.subarray(0, count)));
        if (pace.pauseMs === 0) return true;
        setTimeout(() => upstream.resume(), pace.pauseMs);
        return false;
      },
    },
  });
  upstream.on('error', () => client.destroy());
  upstream.on('close', () => client.destroy());
  return {
    send(chunk: Buffer) {
      request += chunk.toString('latin1');
      upstream.write(chunk);
    },
    /** Returns whether a reply is incomplete. */
    leave(): boolean {
      hasClientLeft = true;
      if (request === '') upstream.destroy();
      return request !== '';
    },
  };
}
