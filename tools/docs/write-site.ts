import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { buildSite } from './site.ts';

/** `npm run docs:site [FOLDER]` writes the documentation as static HTML, which needs no web server. */
const folder = process.argv[2] ?? 'site';
const site = buildSite();
for (const [path, content] of site) {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), content);
}
process.stdout.write(`${join(folder, 'index.html')}: ${site.size} files\n`);
