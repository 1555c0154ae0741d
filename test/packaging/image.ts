import { readFileSync, realpathSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));

export const dockerfile = readFileSync(join(root, 'Dockerfile'), 'utf8');

const lastStage = dockerfile.slice(dockerfile.lastIndexOf('\nFROM '));

/** The files and folders in /app of the image. The built checkout replaces the stage `build`. */
export const imageFiles = [...lastStage.matchAll(/^COPY (?:--from=build \/app\/)?(.+) ([^/\s]\S*)$/gm)].flatMap(
  ([, sources = '', target = '']) =>
    sources.split(' ').map((source) => ({
      source: realpathSync(join(root, source)),
      target: resolve('/app', target, target.endsWith('/') ? basename(source) : ''),
    })),
);
