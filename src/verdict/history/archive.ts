import type { Logger } from 'pino';
import { disk } from '../../archive/disk.ts';
import { Journal } from '../../archive/journal.ts';
import { UptimeRecorder } from '../../archive/uptime-recorder.ts';
import { ValueRecorder } from '../../archive/value-recorder.ts';
import type { Usage } from '../../usage/usage.ts';
import { FileFailures } from '../store/stored-file.ts';
import { IncidentArchive } from './incident-archive.ts';

/** Further damaged files are skipped without a message. */
const MAX_WARNINGS = 100;

/** The values, uptime and incidents beside one state file. No error of a file is thrown. */
export class Archive {
  readonly values: ValueRecorder;
  readonly uptime: UptimeRecorder;
  readonly incidents: IncidentArchive;
  readonly failures: FileFailures;
  readonly #journal: Journal;

  constructor(stateFile: string, usage: Usage, log: Logger) {
    const warned = new Set<string>();
    this.#journal = new Journal(stateFile, (file, reason) => {
      if (warned.has(file) || warned.size >= MAX_WARNINGS) return;
      warned.add(file);
      log.warn({ file, reason }, 'skipping records of the archive');
    });
    this.failures = new FileFailures(log);
    const writerOf = (part: string) => (append: () => void) =>
      this.failures.attempt(`write the archive of ${part}`, append, () => this.#journal.flush());
    this.values = new ValueRecorder(this.#journal, usage, writerOf('values'));
    this.uptime = new UptimeRecorder(this.#journal, writerOf('uptime'));
    this.incidents = new IncidentArchive(this.#journal, writerOf('incidents'));
  }

  /** No record is older. Undefined before the first one. */
  get fromMs(): number | undefined {
    return this.#journal.weeks()[0];
  }

  /** Writes the records that wait, and drops the caches that were filled during a hang. */
  retry(): void {
    if (disk.hang) return;
    this.failures.retry();
    // A write to one file can succeed while records wait for another.
    if (this.failures.messages.length === 0) this.failures.attempt('write the archive', () => this.#journal.flush());
    if (this.#journal.hasMissedReads) this.flush();
    this.#journal.hasMissedReads = false;
  }

  /** Writes the hour that has begun. */
  flush(): void {
    this.values.flush();
    this.uptime.flush();
  }
}
