import { join } from 'node:path';
import { disk } from './disk.ts';

const folderOf = (stateFile: string): string => `${stateFile}.archive`;

/** A file in the folder beside the state file. */
export const archiveFile = (stateFile: string, name: string): string => join(folderOf(stateFile), name);

/** Call it before each write, because an operator may delete the folder at any time. */
export const createArchive = (stateFile: string): void => disk.call('createFolder', folderOf(stateFile));
