import type { Duplex } from 'node:stream';
import { SourceError } from '../../engine/errors.ts';
import { type Command, type Daemon, needsEnable, showVersion } from './commands.ts';
import { VtyConnection } from './connection.ts';
import type { Reply, Transport } from './transport.ts';
import { type Build, parseBuild } from './version.ts';

interface VtySockets {
  readonly daemons: readonly Daemon[];
  dial(daemon: Daemon, signal: AbortSignal): Promise<Duplex>;
  /** Releases anything that the streams from `dial` share. */
  close?(): Promise<void>;
}

/** Uses the daemons' sockets, with one persistent connection for each. */
export class SocketTransport implements Transport {
  readonly runsCommandsTogether = false;
  readonly #sockets: VtySockets;
  readonly #sessions = new Map<Daemon, Session>();

  constructor(sockets: VtySockets) {
    this.#sockets = sockets;
  }

  isConfigured(daemon: Daemon): boolean {
    return this.#sockets.daemons.includes(daemon);
  }

  async readBuild(daemon: Daemon, signal: AbortSignal): Promise<Build> {
    return this.#sessionOf(daemon).build ?? (await this.run(showVersion(daemon), signal)).build;
  }

  async run({ daemon, text: command, maxBytes }: Command, signal: AbortSignal): Promise<Reply> {
    const session = this.#sessionOf(daemon);
    const { status, text } = await session.connection.run(command, maxBytes, signal);
    return { status, text, build: session.build as Build };
  }

  async close(): Promise<void> {
    await Promise.all([...this.#sessions.values()].map(({ connection }) => connection.close()));
    await this.#sockets.close?.();
  }

  #sessionOf(daemon: Daemon): Session {
    const session = this.#sessions.get(daemon) ?? createSession(daemon, this.#sockets);
    this.#sessions.set(daemon, session);
    return session;
  }
}

interface Session {
  readonly connection: VtyConnection;
  /** Version of the connected daemon. Cleared when the connection closes, because an upgrade restarts the daemon. */
  build: Build | undefined;
  stream: Duplex | undefined;
}

function createSession(daemon: Daemon, sockets: VtySockets): Session {
  const connection = new VtyConnection({
    name: daemon,
    async dial(signal) {
      session.build = undefined;
      const stream = await sockets.dial(daemon, signal);
      session.stream = stream;
      return stream.once('close', () => {
        if (session.stream === stream) session.build = undefined;
      });
    },
    async initialize(run) {
      session.build = parseBuild((await run('show version')).text);
      if (!needsEnable.has(daemon)) return;
      const { status } = await run('enable');
      if (status !== 0) throw new SourceError('forbidden', `${daemon} rejects the required command "enable"`);
    },
  });
  const session: Session = { connection, build: undefined, stream: undefined };
  return session;
}
