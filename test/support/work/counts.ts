export const kindsOfWork = ['requests', 'handshakes', 'updates', 'callsPerScrape'] as const;

export type Work = Record<(typeof kindsOfWork)[number], number>;

export const noWork = (): Work => ({ requests: 0, handshakes: 0, updates: 0, callsPerScrape: 0 });

declare global {
  /** The work of the running test file. It is global because some files reset their modules. */
  var simulatedWork: Work;
}

declare module 'vitest' {
  interface TaskMeta {
    /** What a test file has done in simulated time. */
    work?: Work;
  }
}
