import { Journal } from './journal.ts';
import { Renames } from './renames.ts';
import { archiveLimits, type Warn } from './week-folders.ts';

/** The archive has two journals, so that short-lived instances can only fill their own. */
export class Journals {
  readonly lasting: Journal;
  /** For the first day of an instance, a custom volume or a network. */
  readonly young: Journal;
  readonly all: readonly Journal[];
  readonly renames: Renames;

  constructor(stateFile: string, warn: Warn, limits = archiveLimits) {
    this.lasting = new Journal(stateFile, warn, limits);
    this.young = new Journal(stateFile, warn, limits, 'first-day');
    this.all = [this.lasting, this.young];
    this.renames = new Renames(this.lasting, this.young);
  }
}
