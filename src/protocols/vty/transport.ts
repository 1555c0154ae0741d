import type { VtyReply } from './codec.ts';
import type { Command, Daemon } from './commands.ts';
import type { Build } from './version.ts';

export interface Reply extends Pick<VtyReply, 'status' | 'text'> {
  /** Version of the daemon that replied. */
  readonly build: Build;
}

/** Sends commands to a router: one at a time, and without disconnecting during a reply. */
export interface Transport {
  /**
   * Whether all commands of a cycle run in one vtysh process. If so, the caller does not cache replies: running a
   * command in every cycle is cheaper than starting an extra vtysh whenever its cached reply expires.
   */
  readonly runsCommandsTogether: boolean;
  isConfigured(daemon: Daemon): boolean;
  /** Returns the version of the daemon, from a cache while it is connected. @throws SourceError */
  readBuild(daemon: Daemon, signal: AbortSignal): Promise<Build>;
  /** @param signal signal of the cycle, shared by all its commands @throws SourceError */
  run(command: Command, signal: AbortSignal): Promise<Reply>;
  close(): Promise<void>;
}
