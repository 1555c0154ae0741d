import type { Logger } from 'pino';
import * as z from 'zod';
import { disk } from '../../archive/disk.ts';
import { archiveFile, createArchive } from '../../archive/folder.ts';
import { readOrSetAside } from '../../verdict/store/versioned-file.ts';

const FILE = 'reports.v1.json';
const MAX_WEEKS = 60;

const sentWeek = z.object({ week: z.string(), atMs: z.number() });
const fileSchema = z.object({ sent: z.array(sentWeek) });

/** The weeks whose report Alertmanager has taken, and when. They stay in memory while the file cannot be written. */
export class SentWeeks {
  readonly stateFile: string;
  list: readonly z.output<typeof sentWeek>[];
  #saved: SentWeeks['list'];

  /** @throws if the file can't be read, because the report may have been sent. The sender tries again. */
  constructor(stateFile: string, log: Logger) {
    this.stateFile = stateFile;
    this.list = readOrSetAside(archiveFile(stateFile, FILE), fileSchema, { log, isWriter: true })?.sent ?? [];
    this.#saved = this.list;
  }

  /** Writes the list if it has changed. */
  save(): void {
    if (this.list === this.#saved) return;
    createArchive(this.stateFile);
    disk.call(
      'replace',
      archiveFile(this.stateFile, FILE),
      JSON.stringify({ version: 1, sent: this.list.slice(-MAX_WEEKS) }),
    );
    this.#saved = this.list;
  }
}
