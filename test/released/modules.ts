import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

/** Imports modules of a built release or checkout by their path in `src/`, such as `cli/init`. They have no types. */
export const modulesOf = (tree: string) => (path: string) => {
  const fileOf = (module: string) => join(tree, 'dist', `${module}.js`);
  // Up to 0.8, the folders of `verdict/silences/` were in `verdict/`.
  const file = existsSync(fileOf(path)) ? fileOf(path) : fileOf(path.replace('/silences/', '/'));
  return import(pathToFileURL(file).href);
};

export type Load = ReturnType<typeof modulesOf>;
