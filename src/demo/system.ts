/** A simulated system: servers on loopback that speak the real protocol. */
export interface SimulatedSystem {
  /** Configuration of the source that monitors the system. */
  readonly config: Readonly<Record<string, unknown>>;
  /** Configuration of insights: mappings that rackwatch cannot derive because all servers listen on 127.0.0.1. */
  readonly insights?: Readonly<Record<string, object>>;
  /** Stops the servers and resolves when their ports are free. */
  close(): Promise<void>;
}
