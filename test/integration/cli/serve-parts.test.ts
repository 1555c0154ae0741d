import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { startDemoRack } from '../../../src/demo/index.ts';
import { configFile, startRackwatch } from '../../cli/program.ts';
import { runCommand } from '../../cli/run-command.ts';
import { until } from '../../support/eventually.ts';
import { temporaryFile } from '../../support/temporary.ts';

/** Series of the sources, without their values. */
const seriesOf = (page: string): readonly string[] =>
  page
    .split('\n')
    .filter((line) => /^(?!#|rackwatch_|process_|nodejs_)./.test(line) || line.startsWith('rackwatch_target_up'))
    .map((line) => line.slice(0, line.lastIndexOf(' ')))
    .toSorted();

test('the pages of two processes with different sources together equal that of one process', async () => {
  const rack = await startDemoRack();
  const { bmc, ceph, switch: switches } = rack.sources;
  const sources = { bmc: { ...bmc, timeout: '5m' }, ceph: { ...ceph, timeout: '5m' }, switch: switches };
  const state = temporaryFile('state.json');
  const text = stringify({ scrape_timeout: '5m', sources, expectations: { state_file: state } });
  const config = configFile(text);
  const read = async (...only: readonly string[]) => {
    const named = only.flatMap((name) => ['--source', name]);
    const { child, ended, output } = startRackwatch('serve', '--config', config, '--listen', '127.0.0.1:0', ...named);
    const url = await until(() => /"url":"([^"]+)"/.exec(output())?.[1], { what: 'the address it listens on' });
    const headers = { 'x-prometheus-scrape-timeout-seconds': '60' };
    await fetch(`${url}/-/ready`);
    const page = await (await fetch(`${url}/metrics`, { headers })).text();
    child.kill();
    await ended;
    return seriesOf(page);
  };
  try {
    const fullPage = await read();
    const parts = [await read('switch', 'bmc'), await read('ceph')];
    expect(parts.flat().toSorted()).toEqual(fullPage);
    expect(parts.map((part) => part.filter((series) => series.startsWith('bmc_up')).length)).toEqual([3, 0]);
    expect([state, `${state}.part-bmc-switch`, `${state}.part-ceph`].map(existsSync)).toEqual([true, true, true]);
  } finally {
    await rack.close();
  }
});

test('an unconfigured source is an error', async () => {
  const file = configFile('sources: { ceph: { managers: ["http://127.0.0.1:1"] } }\n');
  const { code, stderr } = await runCommand('serve', '--config', file, '--source', 'bmc');
  expect([code, stderr]).toEqual([1, expect.stringContaining(`source bmc is not configured in ${file}`)]);
});
