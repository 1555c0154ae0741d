import { execFileSync, spawnSync } from 'node:child_process';
import { appendFileSync, cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { temporaryFolder } from '../../support/temporary.ts';

export const root = fileURLToPath(new URL('../../..', import.meta.url));

export const systemFolders = readdirSync(join(root, 'test/system'));

/** npm logs its arguments, and runs $ACTION if they contain $TRIGGER. */
const mocks = {
  id: 'echo 0',
  shellcheck: '',
  npm: 'echo "$*" >>"$HOME/calls"; case "$*" in *"$TRIGGER"*) eval "$ACTION" ;; esac; echo 1 passed, 0 failed',
};

/** A small repository with the real `.ci/run`, which installs nothing and runs no tests. */
export function createCheckout() {
  const [cwd, home] = [temporaryFolder(), temporaryFolder()];
  const env = { HOME: home, TMPDIR: home, PATH: `${home}:${process.env.PATH}` };
  const git = (...args: readonly string[]) => execFileSync('git', args, { cwd, env, stdio: 'pipe' });
  const edit = (file: string, text = '# changed\n') => {
    mkdirSync(dirname(join(cwd, file)), { recursive: true });
    appendFileSync(join(cwd, file), text, { mode: 0o755 });
  };
  const commit = (...files: readonly string[]) => {
    for (const file of files) edit(file);
    git('add', '--all');
    git('commit', '--message=change');
  };
  /** @param action a shell command that replaces the calls of npm whose arguments contain `trigger` */
  const run = (args: readonly string[], trigger = '', action = '') => {
    writeFileSync(join(home, 'calls'), '');
    const options = { cwd, env: { ...env, TRIGGER: trigger, ACTION: action }, encoding: 'utf8' } as const;
    const { status, stderr, stdout } = spawnSync('bash', ['.ci/run', ...args], options);
    const calls = readFileSync(join(home, 'calls'), 'utf8').split('\n').filter(Boolean);
    return { status, output: stdout + stderr, calls };
  };
  const release = (args: readonly string[] = [], trigger = '', action = '') =>
    run(['release', ...args], trigger, action);
  for (const [name, text] of Object.entries(mocks))
    writeFileSync(join(home, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  writeFileSync(join(home, '.gitconfig'), '[user]\nname = test\nemail = test@example.org\n');
  for (const file of [
    '.ci/run',
    '.ci/steps.sh',
    '.ci/install-node.sh',
    '.ci/release.sh',
    '.ci/release-record.sh',
    '.gitignore',
    '.nvmrc',
    'package.json',
  ])
    cpSync(join(root, file), join(cwd, file));
  edit('.ci/only-loopback.sh', '#!/bin/sh\nexec "$@"\n');
  git('init');
  edit('test/support/labs/install.sh', 'echo install.sh "$@" >>"$HOME/calls"\n');
  commit('Dockerfile', ...systemFolders.map((folder) => `test/system/${folder}/a.test.ts`));
  return { commit, edit, release, run };
}
