import { join } from 'node:path';
import { temporaryFolder } from '../support/temporary.ts';
import { copyWithoutArchive } from './accepted-outage.ts';
import { pass, type Site, startSite } from './week.ts';

// The state folder of a process that stops during an outage which only a probe from inside an instance shows. Without
// these files, the next process would take the probe for one that has never passed.

export const loseNat = ({ state }: Site) => state.faults.networksWithoutNat.add('monitoring');

export async function recordInternetOutage(tree: string, destination: string): Promise<void> {
  const folder = temporaryFolder();
  const site = await startSite(tree, join(folder, 'state.json'));
  try {
    await pass(site, 6);
    loseNat(site);
    await pass(site, 12);
  } finally {
    await site.close();
  }
  copyWithoutArchive(folder, destination);
}
