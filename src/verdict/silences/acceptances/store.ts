import type { Logger } from 'pino';
import { findingKey } from '../../../checks/framework/finding.ts';
import { type Migration, migrateId } from '../../migration.ts';
import { FileFailures } from '../../store/stored-file.ts';
import type { Acceptance, AcceptanceList } from './acceptance.ts';
import {
  type AcceptanceLines,
  compactIfDue,
  fingerprintOf,
  latestScopes,
  noLines,
  readLines,
  type StoredLines,
  toAcceptances,
  writeLines,
} from './files.ts';

/** Reads the acceptances when their files have changed, and adds lines to them. No error of a file is thrown. */
export class AcceptanceStore {
  readonly #log: Logger;
  readonly #isWriter: boolean;
  #stored: StoredLines = { ...noLines, hasInvalidEntries: false, hasInvalidScopes: false };
  #fingerprint: string | undefined;
  /** Lines that have taken effect, but could not be written. */
  #unsaved: AcceptanceLines = noLines;
  readonly failures: FileFailures;

  /** @param isWriter false for commands that only read the state */
  constructor(log: Logger, isWriter: boolean) {
    this.#log = log;
    this.failures = new FileFailures(log);
    this.#isWriter = isWriter;
  }

  /** Returns the current acceptances, as they would be after `add(added)`. */
  read(stateFile: string, added: AcceptanceLines = noLines, migration?: Migration): AcceptanceList {
    this.failures.attempt('read the accepted findings', () => this.#refresh(stateFile));
    const { entries, scopes } = concat(concat(this.#stored, this.#unsaved), added);
    const migrate = (line: Acceptance) => migrateId(line, migration);
    return toAcceptances({ entries: entries.map(migrate), scopes: scopes.map(migrate) });
  }

  /** Adds lines, and removes the obsolete ones that `read` has found from the files. */
  add(stateFile: string, lines: AcceptanceLines, nowMs: number): void {
    const { entries, scopes } = concat(this.#unsaved, lines);
    this.#unsaved = { entries, scopes: [...latestScopes(scopes).values()] };
    if (!this.#isWriter) return;
    this.failures.attempt('write the accepted findings', () => {
      // Most updates add nothing, and have just read the files.
      if (entries.length + scopes.length > 0) {
        this.#refresh(stateFile);
        writeLines(stateFile, this.#unsaved);
        this.#unsaved = noLines;
      }
      compactIfDue(stateFile, this.#stored, nowMs);
    });
  }

  #refresh(stateFile: string): void {
    const fingerprint = fingerprintOf(stateFile);
    if (fingerprint === this.#fingerprint) return;
    const lines = readLines(stateFile);
    if (lines.hasInvalidEntries || lines.hasInvalidScopes)
      this.#log.warn('ignoring invalid lines of the accepted findings');
    // A new command takes precedence over an inherited acceptance that is not written yet.
    const known = new Set(this.#stored.entries.map((entry) => JSON.stringify(entry)));
    const commanded = new Set(lines.entries.filter((entry) => !known.has(JSON.stringify(entry))).map(findingKey));
    const entries = this.#unsaved.entries.filter((entry) => !commanded.has(findingKey(entry)));
    this.#unsaved = { ...this.#unsaved, entries };
    this.#stored = lines;
    this.#fingerprint = fingerprint;
  }
}

const concat = (a: AcceptanceLines, b: AcceptanceLines): AcceptanceLines => ({
  entries: [...a.entries, ...b.entries],
  scopes: [...a.scopes, ...b.scopes],
});
