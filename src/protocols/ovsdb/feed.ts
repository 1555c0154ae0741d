import type { Replica } from './replica.ts';
import type { Session } from './session.ts';
import {
  decodeMonitorReply,
  decodeSchema,
  encodeMonitorRequests,
  NO_TRANSACTION,
  planTables,
  type TableSpecs,
} from './tables.ts';

/** Last transaction that a replica contains. A monitor on another server can resume from it. */
export interface Position {
  readonly schemaVersion: string;
  readonly transaction: string;
}

interface FeedOptions<S extends TableSpecs> {
  readonly database: string;
  readonly specs: S;
  readonly replica: Replica<S>;
  readonly monitor: string;
  /** Called if the server cancels the monitor because the database schema has changed. */
  readonly onCanceled: () => void;
}

/** Synchronises a replica with a server over one session. */
export class Feed<S extends TableSpecs> {
  readonly session: Session;
  /** Undefined if all rows must be downloaded again. */
  position: Position | undefined;
  /** Whether the replica is complete and receives updates. */
  live = false;
  readonly #options: FeedOptions<S>;
  #schemaVersion = '';

  constructor(session: Session, position: Position | undefined, options: FeedOptions<S>) {
    this.session = session;
    this.position = position;
    this.#options = options;
  }

  /**
   * Monitors the selected tables. The server returns only the changes since `position` if that transaction is still in
   * its history, otherwise all rows (ovsdb-server(7) section 4.1.15, `monitor_cond_since`).
   * @returns true if only the changes were needed
   */
  async start(): Promise<boolean> {
    const { database, monitor, replica, specs } = this.#options;
    const schema = decodeSchema(await this.session.request('get_schema', [database]));
    const plan = planTables(specs, schema);
    this.#schemaVersion = schema.version;
    // After a schema change, existing rows may lack columns, so all rows must be downloaded again.
    const since = this.position?.schemaVersion === schema.version ? this.position.transaction : NO_TRANSACTION;
    return this.session.request('monitor_cond_since', [database, monitor, encodeMonitorRequests(plan), since], {
      slow: true,
      onResult: (result, more) => {
        const { found, transaction, updates } = decodeMonitorReply(result);
        const isResumed = found && since !== NO_TRANSACTION;
        this.#update(transaction, more, () =>
          isResumed ? replica.apply(updates) : replica.replace(plan, updates, more),
        );
        this.live = !more;
        return isResumed;
      },
    });
  }

  /** Cancels the monitor. Only needed if the session stays open. */
  stop(): void {
    this.live = false;
    this.session.request('monitor_cancel', [this.#options.monitor]).catch(() => undefined);
  }

  /** Handles a notification of the session. @param more whether further parts of this notification follow */
  handle(method: string, params: readonly unknown[], more: boolean): void {
    if (params[0] !== this.#options.monitor) return;
    if (method === 'monitor_canceled') {
      this.live = false;
      this.#options.onCanceled();
    } else if (method === 'update3' && this.live) {
      this.#update(String(params[1]), more, () => this.#options.replica.apply(params[2]));
    }
  }

  /**
   * Updates the replica and the position. The position stays undefined after an error or an incomplete transaction.
   * This forces a download of all rows, because changes must not be applied twice.
   */
  #update(transaction: string, more: boolean, applyChanges: () => void): void {
    this.position = undefined;
    try {
      applyChanges();
    } catch (error) {
      this.live = false;
      throw error;
    }
    if (!more) this.position = { schemaVersion: this.#schemaVersion, transaction };
  }
}
