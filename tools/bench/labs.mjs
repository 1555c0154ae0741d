import { tsImport } from 'tsx/esm/api';

/** Loads a file of the labs. Only one file that imports Vitest can be loaded, and only once. */
export const loadLab = (name) => tsImport(`../../test/support/labs/${name}.ts`, import.meta.url);

/** Starts the labs, runs `work` and stops them. Tests of the same run cannot use these labs at the same time. */
export async function withLabs(names, { start, stop }, work) {
  const { lockLabs } = await loadLab('lock');
  const unlock = await lockLabs(names);
  try {
    await start();
    return await work();
  } finally {
    await stop();
    unlock();
  }
}
