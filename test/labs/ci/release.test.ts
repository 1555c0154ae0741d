import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { temporaryFile } from '../../support/temporary.ts';
import { createCheckout, root, systemFolders } from './checkout.ts';

const CEPH = 'run test:system -- test/system/ceph/';
const E2E = 'run test:system -- test/system/e2e/';
const SHORT = ['test --', 'run test:integration --', 'run test:labs --', 'run check'];
const AREAS = 'short incus lxd ceph ovn frr alerts packaging e2e reboot probes others'.split(' ');

const installOfNode = (version: string) => `install --no-audit --no-fund node-linux-${process.arch}@${version}`;
const SHIPPED_NODE = installOfNode(readFileSync(join(root, '.nvmrc'), 'utf8').trim());
const setUpFor = (...folders: readonly string[]) => [['install.sh', ...folders].join(' '), SHIPPED_NODE, 'ci'];

const leftIn = (output: string) => /^Left for a release: (.*)$/m.exec(output)?.[1]?.split(' ') ?? [];
const allBut = (...passed: readonly string[]) => AREAS.filter((area) => !passed.includes(area));
const foldersIn = (calls: readonly string[]) => calls.join(' ').match(/(?<=test\/system\/)\w+/g) ?? [];

/** The results in the rows of an area. */
const resultsIn = (output: string, area: string) =>
  [...output.matchAll(new RegExp(`^\\| ${area} +\\| (.*?) +\\|`, 'gm'))].map(([, result]) => result);

test('runs each area once, and after a change only the areas that depend on it', () => {
  const { commit, release } = createCheckout();
  expect(release(['--list']).output).toBe(`${AREAS.join('\n')}\n`);
  const first = release(['e2e']);
  expect(first).toEqual({
    status: 0,
    calls: [...setUpFor('e2e'), E2E],
    output: expect.stringMatching(/\n4 passed, 0 failed\n$/),
  });
  expect(leftIn(first.output)).toEqual(allBut('e2e'));
  const { calls } = release();
  expect(calls.slice(1, 7)).toEqual([SHIPPED_NODE, 'ci', ...SHORT]);
  expect(calls.slice(7)).toHaveLength(allBut('short', 'e2e').length);
  expect(calls[0]).toBe(`install.sh ${foldersIn(calls).join(' ')}`);
  expect(release()).toEqual({ status: 0, calls: [], output: expect.stringContaining('All areas have passed') });
  for (const [file, left] of [
    ['docs/guides/silencing.md', ['short', 'packaging']],
    ['docs/guides/rolling-reboot.md', ['short', 'packaging', 'e2e']],
    ['alerts/runbooks/Outage.md', AREAS],
  ] as const) {
    commit(file);
    const { output, status } = release(['--status']);
    expect([status, leftIn(output)], file).toEqual([1, left]);
  }
});

test('a release runs each folder once, except those that only the weekly workflow runs', () => {
  const { commit, release, run } = createCheckout();
  const workflow = readFileSync(join(root, '.github/workflows/test.yml'), 'utf8');
  const tiers: string[] = JSON.parse(/&& '(\[.*?\])'/.exec(workflow)?.[1] ?? '');
  const weekly = tiers.flatMap((tier) => run(tier.split(' ')).calls);
  expect(foldersIn(weekly)).toEqual(expect.arrayContaining(systemFolders));
  expect(weekly).toEqual(expect.arrayContaining(['run test:explore', installOfNode('24.21.0')]));

  commit('test/system/added/a.test.ts');
  const expected = [...systemFolders, 'added'].filter((folder) => !['guest', 'vm', 'reads'].includes(folder));
  expect(foldersIn(release().calls).toSorted()).toEqual(expected.toSorted());
});

test.each([
  ['exit 1', 'failed', [CEPH, E2E]],
  ['echo 1 passed, 0 failed, 1 skipped; exit', 'failed', [CEPH, E2E]],
  ['exit 0', 'failed', [CEPH, E2E]],
  ['echo 0 passed, 0 failed; exit', 'failed', [CEPH, E2E]],
  ['truncate --size=-3 .ci/release-record.txt; exit 1', 'failed', [CEPH, E2E]],
  ['kill $PPID', 'interrupted', [CEPH]],
])('does not retry after `%s`, and reports a pass on the second attempt', (action, result, calls) => {
  const { commit, release } = createCheckout();
  const first = release(['ceph', 'e2e', 'ceph'], CEPH, action);
  expect(first.status).not.toBe(0);
  expect(first.calls).toEqual([...setUpFor('ceph', 'e2e'), ...calls]);
  const { output } = release(['ceph']);
  expect(resultsIn(output, 'ceph')).toEqual([result, 'passed']);
  expect(output).toContain('Needed more than one attempt: ceph\n');
  commit('src/app.ts');
  expect(resultsIn(release(['--status']).output, 'ceph')).toEqual(['not run']);
});

describe('the printed results', () => {
  let printed: string;

  beforeAll(() => {
    const { release } = createCheckout();
    release(['ceph', 'lxd'], 'test:system', 'exit 1');
    release(['ceph', 'short']);
    printed = release(['--status']).output;
  });

  const saveNote = (content: string | Buffer): string => {
    const file = temporaryFile('note.md');
    writeFileSync(file, content);
    return file;
  };

  test.each<[string, (text: string) => string | Buffer]>([
    ['in a note', (text) => `# Release\n\n| other | table |\n\n${text}\nThe rest is next.`],
    ['quoted, and saved on Windows', (text) => `\ufeff${text.replaceAll(/^/gm, '> ').replaceAll('\n', '\r\n')}`],
    ['wrapped in a mail', (text) => text.replaceAll(/^(.{40,72}) /gm, '> $1\n> ').replaceAll('  ', ' \u00a0')],
    ['as UTF-16', (text) => Buffer.from(`\ufeff${text}`, 'utf16le')],
    ['formatted again', (text) => text.replaceAll(/ +/g, ' ').replaceAll('| passed |', '| **passed** |')],
    ['twice, in another order', (text) => text + text.split('\n').toReversed().join('\n')],
  ])('resume the run in another clone, %s', (_, save) => {
    const { release } = createCheckout();
    expect(release(['--import', saveNote(save(printed))])).toMatchObject({ status: 0, calls: [] });
    expect(release(['--status']).output).toBe(printed);
    expect(foldersIn(release(['short', 'ceph', 'lxd']).calls)).toEqual(['lxd']);
  });

  test('do not hide a later attempt', () => {
    const { release } = createCheckout();
    release(['lxd']);
    expect(resultsIn(release(['--import', saveNote(printed)]).output, 'lxd')).toEqual(['failed', 'passed']);
  });

  test('are imported with a warning if a row was edited', () => {
    const { output } = createCheckout().release([
      '--import',
      saveNote(printed.replace('| failed ', '| failed, flaky')),
    ]);
    expect(output).toContain('Ignored a row that is incomplete or was edited: lxd, failed\n');
    expect(resultsIn(output, 'lxd')).toEqual(['not run']);
  });

  test('only count for the areas whose files are the same', () => {
    const { commit, release } = createCheckout();
    commit('docs/guides/silencing.md');
    expect(leftIn(release(['--import', saveNote(printed)]).output)).toEqual(allBut('ceph'));
    commit('src/app.ts');
    const refusal = { status: 2, output: expect.stringContaining('from another tree') };
    expect(release(['--import', saveNote(printed)])).toMatchObject(refusal);
  });

  test('are refused if they are cut off or missing', () => {
    const { release } = createCheckout();
    const cutOff = saveNote(printed.replaceAll(/.{5}$/gm, ''));
    expect(release(['--import', cutOff])).toMatchObject({ status: 2, output: expect.stringContaining('has no row') });
    expect(release(['--import', 'no-such'])).toMatchObject({
      status: 2,
      output: expect.stringContaining('cannot read'),
    });
    expect(release(['--import'])).toMatchObject({ status: 2, output: expect.stringContaining('needs a file') });
  });
});

test('fails if a part of the script is missing', () => {
  const { commit, release } = createCheckout();
  release(['ceph'], CEPH, 'rm .ci/release-record.sh');
  commit();
  expect(release()).toMatchObject({ status: 2, calls: [] });
});

test('refuses a second run in the same checkout', () => {
  const result = createCheckout().release(['ceph'], CEPH, '.ci/run release e2e');
  expect(result).toEqual({
    status: 0,
    calls: [...setUpFor('ceph'), CEPH],
    output: expect.stringContaining('Another .ci/run release'),
  });
});

test('a failed installation is not an attempt', () => {
  const { calls, output, status } = createCheckout().release(['ceph'], 'ci', 'exit 1');
  expect([status, calls, resultsIn(output, 'ceph')]).toEqual([1, setUpFor('ceph'), ['not run']]);
});

test('records no pass for a tree that changes during the run, or is not committed', () => {
  const { edit, release } = createCheckout();
  const changed = release(['ceph'], CEPH, 'echo >>Dockerfile; git commit -am change');
  expect(changed).toMatchObject({ status: 2, output: expect.stringContaining('The tree changed') });
  expect(release(['--status']).output).not.toContain('passed');
  edit('Dockerfile');
  expect(release()).toEqual({ status: 2, calls: [], output: expect.stringContaining('M Dockerfile') });
});

/** The Markdown files other than runbooks that the tests of a folder name, directly or in a helper. */
function listNamedPages(folder: string): readonly string[] {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  const files = new Set(names.filter((name) => name.endsWith('.test.ts')).map((name) => join(folder, name)));
  const pages: string[] = [];
  for (const file of files) {
    const text = readFileSync(file, 'utf8');
    for (const [, path = ''] of text.matchAll(/from '(\..*\.ts)'/g))
      if (!path.includes('/src/')) files.add(join(dirname(file), path));
    for (const [, page = ''] of text.matchAll(/['`](?:\.\.\/)*([^\s'`]+\.md)['`]/g)) pages.push(page);
  }
  return pages.filter((page) => !page.includes('runbooks/'));
}

test.each(allBut('short'))('.ci/release.sh lists the pages that %s reads', (area) => {
  const call = (name: string) =>
    execFileSync('bash', ['-c', `. .ci/release.sh; ${name} "$0"`, area], { cwd: root, encoding: 'utf8' });
  const folders = call('folders_of').trim().split('\n');
  const named = folders.flatMap((folder) => listNamedPages(join(root, 'test/system', folder)));
  const listed = call('pages_read_by');
  expect(named.filter((page) => !listed.includes(page))).toEqual([]);
});
