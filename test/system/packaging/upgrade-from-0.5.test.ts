import { writeFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { startDemoRack } from '../../../src/demo/index.ts';
import { instances } from '../../../src/demo/rack.ts';
import type { EventsResponse } from '../../../src/http/responses/events.ts';
import { main } from '../../cli/program.ts';
import { buildCommit } from '../../released/build-commit.ts';
import type { Installation, Server } from '../../released/installation.ts';
import { FAILED_INSTANCE } from '../../released/week.ts';
import { until } from '../../support/eventually.ts';
import { temporaryFolder } from '../../support/temporary.ts';
import {
  accepted,
  alertmanagerFile,
  edit,
  expectCode,
  expectKept,
  folder,
  install,
  read,
  readArchive,
  readFolder,
  reconfigure,
  watch,
  watchFaults,
} from './upgrade.ts';

async function readErrors({ get, scrape }: Server) {
  await scrape();
  const { events } = (await (await get('/api/events')).json()) as EventsResponse;
  return events
    .filter(({ name }) => name === FAILED_INSTANCE)
    .map(({ firstAtMs, text, thing }) => ({ firstAtMs, text, thing }));
}

test('0.5.0 upgrades, rolls back and upgrades again with its archive, events, edits and acceptances', async () => {
  const released = buildCommit('7193db1', temporaryFolder());
  const rack = await startDemoRack();
  onTestFinished(rack.close);
  const instance = instances.find(({ key }) => key === FAILED_INSTANCE) as (typeof instances)[number];

  const old = install(released, rack);
  await expectCode(0, old, 'configure');
  writeFileSync(alertmanagerFile, edit(read(alertmanagerFile)));
  const files = readFolder(folder);
  let errors: readonly object[] = [];
  await watch(old, async (server) => {
    rack.state.faults.startErrors.set(FAILED_INSTANCE, 'Missing source path "/srv/data" for disk "data"');
    rack.state.stop(instance);
    const findErrors = async () => {
      errors = await readErrors(server);
      return JSON.stringify(errors).includes('/srv/data');
    };
    await until(findErrors, { what: 'the failed start is an event' });
  });
  rack.state.faults.startErrors.clear();
  rack.state.start(instance);
  let last = await watchFaults(old, rack, 'abydos');

  /** Changes the program, lets it watch, and expects all that the previous one had. */
  async function changeTo(installation: Installation, act: typeof watch): Promise<void> {
    const archive = readArchive();
    await reconfigure(installation);
    const now = await act(installation);
    expectKept(now, last);
    last = now;
    await watch(installation, async (server) =>
      expect(await readErrors(server)).toEqual(expect.arrayContaining([...errors])),
    );
    expect(readArchive()).toEqual(expect.arrayContaining([...archive]));
    for (const { thing } of now.ended) expect(readArchive().join()).toContain(thing);
  }

  await changeTo(install(main, rack), (installation) => watchFaults(installation, rack, 'langara'));
  await changeTo(install(released, rack), watch);
  // The checksums have another order.
  expect(readFolder(folder)).toEqual({
    ...files,
    '.checksums.json': expect.any(String),
    '.setup.v1.json': expect.any(String),
  });

  await changeTo(install(main, rack), watch);
  for (const member of ['abydos', 'langara'])
    expect(last.findings).toContainEqual(accepted({ thing: `supply.${member}.10.2` }));
});
