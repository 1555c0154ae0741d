import { maxAge } from './ages.ts';
import type { LxdMember } from './member.ts';

const PATH = '/os/1.0/system/update';

type Update = { readonly state?: { readonly needs_reboot?: unknown } } | undefined;

/**
 * Whether IncusOS reports that an update waits for a reboot. Errors are expected and ignored: Incus requires
 * `can_edit` for all of `/os`, and IncusOS has only had this path since August 2025.
 */
export function readNeedsReboot(member: LxdMember, signal: AbortSignal): Promise<boolean> {
  const query = { target: member.cluster.isClustered ? member.name : undefined };
  return member.memo.read(PATH, maxAge.list, async () => {
    const update = await member.get<Update>(PATH, signal, query).catch(() => undefined);
    return update?.state?.needs_reboot === true;
  });
}
