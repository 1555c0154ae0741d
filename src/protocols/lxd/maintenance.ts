import { codeOf } from '../../engine/errors.ts';
import { lookUp } from '../../engine/look-up.ts';
import type { Operation } from './api.ts';
import type { LxdApi } from './server.ts';

/** A running evacuation or restore of a member, with its start in milliseconds since the epoch. */
export interface Maintenance {
  readonly member: string;
  readonly kind: 'evacuating' | 'restoring';
  readonly startedAt: number;
}

/** The description is the only field that identifies the type of an operation. */
const kindByDescription: Readonly<Record<string, Maintenance['kind']>> = {
  'Evacuating cluster member': 'evacuating',
  'Restoring cluster member': 'restoring',
};

export const isMaintenance = (description: string): boolean => Object.hasOwn(kindByDescription, description);

/** Returns undefined unless the operation is an evacuation or a restore. */
export function maintenanceOf({ created_at, description, location, resources }: Operation): Maintenance | undefined {
  const kind = lookUp(kindByDescription, description);
  // The operation runs on the affected member; with LXD 5.0, only `location` names this member.
  const member = resources?.['cluster_members']?.[0]?.split('/').at(-1) ?? location;
  const startedAt = Date.parse(created_at ?? '');
  return kind && member && startedAt > 0 ? { member: decodeURIComponent(member), kind, startedAt } : undefined;
}

/**
 * Returns running evacuations and restores that `/1.0/operations` omits. LXD 6 omits them for read-only identities, but
 * reports them in events and returns each by id.
 * @param ids operation ids from events; the ids of finished operations are removed from this set
 */
export async function readUnlistedMaintenance(
  api: LxdApi,
  ids: Set<string>,
  listed: readonly Operation[],
  signal: AbortSignal,
): Promise<readonly Operation[]> {
  const unlisted = [...ids].filter((id) => !listed.some((operation) => operation.id === id));
  const operations = unlisted.map(async (id) => {
    try {
      const operation = await api.get<Operation>(`/1.0/operations/${encodeURIComponent(id)}`, signal);
      if (operation.status === 'Running') return [operation];
      ids.delete(id);
    } catch (error) {
      if (codeOf(error) === 'not_found') ids.delete(id);
    }
    return [];
  });
  return (await Promise.all(operations)).flat();
}

/** Also true during an evacuation or restore, for which Incus 6.20 and later have separate states. */
export const isEvacuated = (status: string): boolean => ['Evacuated', 'Evacuating', 'Restoring'].includes(status);
