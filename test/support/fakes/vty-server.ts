import { mkdtempSync, rmSync } from 'node:fs';
import { createServer, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Response: text with status, raw bytes, or nothing. */
export type VtyAnswer = readonly [text: string, status: number] | Uint8Array | 'silence' | 'hang up';

export interface FakeVty {
  /** Folder of the socket, like FRR's `/run/frr`. */
  readonly folder: string;
  /** All received commands, in order. */
  readonly commands: readonly string[];
  /** Number of connections in total, and currently open. */
  readonly accepted: number;
  readonly open: number;
  /** Sends the responses that `silence` has delayed. */
  release(text: string, status: number): void;
  hangUp(): void;
  close(): Promise<void>;
}

const versionText = 'FRRouting 8.4.4 (lab) on Linux(6.1.0).\nCopyright 1996-2005 Kunihiro Ishiguro, et al.\n';

/** The vty of a daemon with its own encoder: text, three NULs, status. */
export async function startFakeVty(
  daemon: string,
  answer: (command: string) => VtyAnswer,
  { chunkBytes = 65536, version = [versionText, 0] }: { chunkBytes?: number; version?: VtyAnswer } = {},
): Promise<FakeVty> {
  const folder = mkdtempSync(join(tmpdir(), 'vty-'));
  const commands: string[] = [];
  const sockets = new Set<Socket>();
  let accepted = 0;
  const send = (socket: Socket, reply: VtyAnswer) => {
    if (reply === 'silence') return;
    if (reply === 'hang up') return void socket.destroy();
    const bytes =
      reply instanceof Uint8Array ? reply : Buffer.concat([Buffer.from(reply[0]), Buffer.from([0, 0, 0, reply[1]])]);
    for (let offset = 0; offset < bytes.length; offset += chunkBytes)
      socket.write(bytes.subarray(offset, offset + chunkBytes));
  };
  const server = createServer((socket) => {
    accepted++;
    sockets.add(socket);
    let text = '';
    socket.on('close', () => sockets.delete(socket)).on('error', () => {});
    socket.on('data', (chunk: Buffer) => {
      text += chunk.toString('utf8');
      const requests = text.split('\0');
      text = requests.pop() as string;
      for (const command of requests) {
        commands.push(command);
        send(socket, command === 'show version' ? version : answer(command));
      }
    });
  });
  await listen(server, join(folder, `${daemon}.vty`));
  const forEachSocket = (act: (socket: Socket) => void) => {
    for (const socket of sockets) act(socket);
  };
  return {
    folder,
    commands,
    get accepted() {
      return accepted;
    },
    get open() {
      return sockets.size;
    },
    release: (text, status) => forEachSocket((socket) => send(socket, [text, status])),
    hangUp: () => forEachSocket((socket) => socket.destroy()),
    close: async () => {
      forEachSocket((socket) => socket.destroy());
      await new Promise((resolve) => server.close(resolve));
      rmSync(folder, { recursive: true });
    },
  };
}

const listen = (server: Server, path: string): Promise<void> =>
  new Promise((resolve, reject) => server.on('error', reject).listen(path, resolve));
