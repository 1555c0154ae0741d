import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startDemoRack } from '../../../src/demo/index.ts';
import { main } from '../../cli/program.ts';
import { buildCommit } from '../../released/build-commit.ts';
import { readEverything } from '../../released/situations.ts';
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
  readFolder,
  reconfigure,
  stateFolder,
  watch,
  watchFaults,
} from './upgrade.ts';

test('0.4.0 upgrades, rolls back and upgrades again with its edits, acceptances and history', async () => {
  const released = buildCommit('cb10dc5', temporaryFolder());
  const rack = await startDemoRack();
  onTestFinished(rack.close);

  let installation = install(released, rack);
  await expectCode(0, installation, 'configure');
  writeFileSync(alertmanagerFile, edit(read(alertmanagerFile)));
  const files = readFolder(folder);
  const before = await watchFaults(installation, rack, 'abydos');

  await reconfigure(install(main, rack));
  // A source and a check that 0.4.0 does not know.
  const [endpoint = ''] = (rack.sources['lxd'] as { endpoints: readonly string[] }).endpoints;
  installation = install(main, rack, { probes: { targets: [endpoint.replace('https:', 'tcp:')] } });
  await expectCode(0, installation, 'configure');
  rack.state.faults.smartFaults.set('orilla/Disk.Bay.2', 'worn');
  const upgraded = await watchFaults(installation, rack, 'langara');
  expectKept(upgraded, before);
  const archive = readFolder(join(stateFolder, 'state.json.archive'));
  for (const { thing } of upgraded.ended) expect(Object.values(archive).join()).toContain(thing);

  installation = install(released, rack);
  // 0.4.0 deletes the copies of secrets that only the edited file names.
  await reconfigure(installation, { keepsSecrets: false });
  const rolledBack = await watch(installation, async (server) => {
    await expectCode(0, installation, 'accept', '--name', 'probes');
    await readEverything(server);
    expect(await (await server.get('/api/verdict')).text()).not.toContain('BgpTransitWithoutRoutes');
  });
  expectKept(rolledBack, upgraded);
  // The checksums have another order.
  expect(readFolder(folder)).toEqual({
    ...files,
    '.checksums.json': expect.any(String),
    '.setup.v1.json': expect.any(String),
  });
  expect(readFolder(join(stateFolder, 'state.json.archive'))).toEqual(archive);

  const again = await watch(install(main, rack));
  expectKept(again, rolledBack);
  expect(again.findings).toContainEqual(accepted({ check: 'DriveWornOut' }));
});
