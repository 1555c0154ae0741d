import type { Logger } from 'pino';
import * as z from 'zod';
import { disk } from '../../archive/disk.ts';
import { archiveFile, createArchive } from '../../archive/folder.ts';
import { replaceFile } from '../../verdict/store/line-file.ts';
import { unreadFiles } from '../../verdict/store/stored-file.ts';
import { readOrMoveAside, readVersioned } from '../../verdict/store/versioned-file.ts';

const FILE = 'reports.v1.json';
const MAX_WEEKS = 60;

const sentWeek = z.object({ week: z.string(), atMs: z.number() });
const fileSchema = z.object({ sent: z.array(sentWeek) });

/** The weeks whose report Alertmanager has taken, and when. They stay in memory while the file cannot be written. */
export class SentWeeks {
  readonly stateFile: string;
  list: readonly z.output<typeof sentWeek>[];
  #saved: SentWeeks['list'];

  constructor(stateFile: string, log: Logger) {
    const file = archiveFile(stateFile, FILE);
    this.stateFile = stateFile;
    this.list = readOrMoveAside(file, () => readVersioned(file, fileSchema), log)?.sent ?? [];
    // The sender tries again, so the other files need not be opened again.
    if (unreadFiles.delete(file)) throw disk.hang;
    this.#saved = this.list;
  }

  /** Writes the list if it has changed. */
  save(): void {
    if (this.list === this.#saved) return;
    createArchive(this.stateFile);
    replaceFile(archiveFile(this.stateFile, FILE), JSON.stringify({ version: 1, sent: this.list.slice(-MAX_WEEKS) }));
    this.#saved = this.list;
  }
}
