import { Session } from 'node:inspector/promises';

/**
 * Counts the calls of the functions in a folder with V8's coverage. Unlike CPU time, the count does not depend on the
 * machine. It misses the work of libraries, and loops that call nothing.
 */
export async function startCallCounter(folder: URL) {
  const session = new Session();
  session.connect();
  await session.post('Profiler.enable');
  await session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: false });
  return {
    /** Returns the number of calls since the last time. */
    async take(): Promise<number> {
      const { result } = await session.post('Profiler.takePreciseCoverage');
      const functions = result.filter(({ url }) => url.startsWith(folder.href)).flatMap((file) => file.functions);
      return functions.reduce((sum, { ranges }) => sum + (ranges[0]?.count ?? 0), 0);
    },
    stop: () => session.disconnect(),
  };
}
