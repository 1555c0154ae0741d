import { existsSync, lchownSync, statSync } from 'node:fs';
import { dirname } from 'node:path';

interface Ownership {
  /** The file that the new one replaces or belongs to. It need not exist. */
  readonly model?: string;
  /** Also applies without root. */
  readonly group?: number | undefined;
}

/**
 * Keeps a new file or folder usable for the user who runs rackwatch. Root gives it the owner and group of its model,
 * or else the owner of its folder. `FileOperations` does this for the state, in a thread that can't import anything.
 */
export function setOwner(path: string, { group, model }: Ownership = {}): void {
  if (process.getuid?.() !== 0) {
    if (group !== undefined) lchownSync(path, -1, group);
    return;
  }
  const modelStats = model !== undefined && existsSync(model) ? statSync(model) : undefined;
  const { uid } = modelStats ?? statSync(dirname(path));
  lchownSync(path, uid, group ?? modelStats?.gid ?? -1);
}
