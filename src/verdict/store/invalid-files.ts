import { basename, dirname, join } from 'node:path';
import { disk } from '../../archive/disk.ts';
import { archiveFile } from '../../archive/folder.ts';

/* A file with invalid content is set aside. Its new name is the only record of the loss, until the owner deletes it. */

export interface InvalidFile {
  readonly path: string;
  readonly setAsideAtMs: number;
  /** Whether findings rest on what it had: the expected things, or the reasons for which instances don't run. */
  readonly isMemory: boolean;
}

export const invalidName = (file: string): string => `${file}.invalid-${new Date().toISOString().replaceAll(':', '')}`;

const namePattern = /^(?<name>.+)\.invalid-(?<hour>\d{4}-\d\d-\d\dT\d\d)(?<minute>\d\d)(?<second>\d\d\.\d{3})Z$/;

/** @throws an error of `Disk` */
export function listInvalidFiles(stateFile: string): readonly InvalidFile[] {
  const stateName = basename(stateFile);
  // The folder can also have the files of other processes.
  const isOfState = (name: string) =>
    name.startsWith(stateName) && /^(\.(?!part-)[a-z-]+)?$/.test(name.slice(stateName.length));
  const besideState = listIn(dirname(stateFile)).filter(({ name }) => isOfState(name));
  return [...besideState, ...listIn(archiveFile(stateFile, ''))].map(({ name, ...file }) => ({
    ...file,
    isMemory: [stateName, 'events.v1.json', 'stops.v1.json'].includes(name),
  }));
}

function listIn(folder: string) {
  const files = [];
  for (const entry of disk.call('listNames', folder)) {
    const { hour, minute, name, second } = namePattern.exec(entry)?.groups ?? {};
    if (name) files.push({ name, path: join(folder, entry), setAsideAtMs: Date.parse(`${hour}:${minute}:${second}Z`) });
  }
  return files;
}
