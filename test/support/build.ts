import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** Builds the program, which some tests run. Returns a function for the end of the tests. */
export default function setUp(): () => void {
  const root = fileURLToPath(new URL('../..', import.meta.url));
  for (const args of [['node_modules/typescript/bin/tsc', '-b'], ['packaging/bundle.mjs']])
    execFileSync(process.execPath, args, { cwd: root, stdio: 'inherit' });
  return () => rmSync(process.env.RACKWATCH_TEST_FOLDER ?? '', { recursive: true, force: true });
}
