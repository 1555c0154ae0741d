import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { temporaryFile } from '../../support/temporary.ts';
import { listStateFolder, watchRack } from '../watched-rack.ts';

test('a reload that changes state_file overwrites no file of a newer release', async () => {
  const { app, config, stateFile } = await watchRack('dns');
  app.update();
  const [other, newer] = [temporaryFile('state.json'), '{"version":2}'];
  const suffixes = ['', '.verdict', '.history', '.seen'];
  for (const suffix of suffixes) writeFileSync(other + suffix, newer);
  writeFileSync(config, readFileSync(config, 'utf8').replace(stateFile, other));
  await app.reload();
  await app.scrape(app.deadline());
  await app.close();
  expect(listStateFolder(other).filter(({ text }) => text === newer)).toHaveLength(suffixes.length);
});
