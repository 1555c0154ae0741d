import { existsSync, writeFileSync } from 'node:fs';
import { alertsFolder, listShipped, readShipped } from '../../test/alerts/shipped.ts';
import { updateMutedKinds } from './muted.ts';
import { renderTable } from './table.ts';

/** Writes `alerts/proof.md` and the numbers of muted alerts. With `--check`, exits with 1 if a file is outdated. */
const withNumbers = ['rules', 'tests'].flatMap((folder) =>
  listShipped(folder, '.yml').map((name) => `${folder}/${name}`),
);
const texts = [
  ['proof.md', renderTable()] as const,
  ...withNumbers.map((file) => [file, updateMutedKinds(readShipped(file))] as const),
];
const outdated = texts.filter(([file, text]) => !existsSync(`${alertsFolder}${file}`) || readShipped(file) !== text);
if (!process.argv.includes('--check')) {
  for (const [file, text] of outdated) writeFileSync(`${alertsFolder}${file}`, text);
} else if (outdated.length > 0) {
  const files = outdated.map(([file]) => `alerts/${file}`);
  process.stderr.write(`not current, run npm run proof: ${files.join(', ')}\n`);
  process.exitCode = 1;
}
