import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

/** Imports modules of a built release or checkout by their path in `src/`, such as `cli/init`. They have no types. */
export const modulesOf = (tree: string) => (path: string) =>
  import(pathToFileURL(join(tree, 'dist', `${path}.js`)).href);

export type Load = ReturnType<typeof modulesOf>;
