import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** Builds the program, which some tests run. Returns a function for the end of the tests. */
export default function setUp(): () => void {
  const root = fileURLToPath(new URL('../..', import.meta.url));
  execFileSync(process.execPath, ['node_modules/typescript/bin/tsc', '-b'], {
    cwd: root,
    stdio: 'inherit',
  });
  return () => rmSync(process.env.RACKWATCH_TEST_FOLDER ?? '', { recursive: true, force: true });
}
