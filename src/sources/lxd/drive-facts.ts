import type { DriveReport } from '../../protocols/drive.ts';
import type { HostDisk } from '../../protocols/lxd/drives.ts';
export interface HostDriveFacts {
  readonly drives: readonly HostDisk[];
  /** The drives as IncusOS reports them. */
  readonly osDrives: readonly DriveReport[];
  /** The whole devices of the local storage pools. */
  readonly poolSources: readonly { readonly pool: string; readonly file: string }[];
}
