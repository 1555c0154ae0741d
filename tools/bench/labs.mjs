import { tsImport } from 'tsx/esm/api';

/** Loads a file of the labs. Only one file that imports Vitest can be loaded, and only once. */
export const loadLab = (name) => tsImport(`../../test/support/labs/${name}.ts`, import.meta.url);

/** Starts the labs, runs `work` and stops them. */
export async function withLabs({ start, stop }, work) {
  try {
    await start();
    return await work();
  } finally {
    await stop();
  }
}
