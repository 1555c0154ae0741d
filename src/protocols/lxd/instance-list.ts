import { codeOf, type ErrorCode } from '../../engine/errors.ts';
import { requireAtMost } from '../../engine/size-limits.ts';
import type { Instance, Project } from './api.ts';
import { limitInstance } from './instance-limits.ts';
import type { LxdApi, Query } from './server.ts';

/**
 * Temporary copies that are listed while an instance moves: `lxd-move-of-UUID` (LXD 5.0), `lxd-move-NUMBER` (5.21 to
 * 6.9), `move-of-NUMBER` (Incus).
 */
const TEMPORARY_COPY_NAME = /^(lxd-move-of-[0-9a-f-]{36}|lxd-move-\d+|move-of-\d+)$/;
/** Names with a UUID or a random number of 64 bits, which a user would not choose. */
const RANDOM_COPY_NAME = /^(lxd-move-of-[0-9a-f-]{36}|(lxd-move|move-of)-\d{12,})$/;

export interface InstanceListOptions {
  readonly signal: AbortSignal;
  /** Omits state and snapshots, which are by far the most expensive fields for LXD to read. */
  readonly brief?: boolean;
  /** Called for projects whose instances cannot be read. Without this callback, `listInstances` throws. */
  readonly onFailure?: (project: string, error: unknown) => void;
  /** Called if the server refuses `all-projects`, which means that projects may be hidden from this client. */
  readonly onRestriction?: () => void;
}

/** Errors caused by a restricted certificate or a broken instance. Listing each project separately can still work. */
const projectErrors: ReadonlySet<ErrorCode> = new Set(['forbidden', 'unavailable']);

/**
 * Lists the instances of all projects with state and snapshots. Uses one request per project if the whole list fails.
 */
export async function listInstances(api: LxdApi, options: InstanceListOptions): Promise<Instance[]> {
  const { brief = false, signal } = options;
  const query = { recursion: brief ? 1 : 2 } as const;
  try {
    const instances = await api.get<Instance[]>('/1.0/instances', signal, { ...query, 'all-projects': true });
    return limitList(instances);
  } catch (error) {
    if (!projectErrors.has(codeOf(error))) throw error;
    if (codeOf(error) === 'forbidden') options.onRestriction?.();
    return limitList(await listByProject(api, query, options));
  }
}

/** Each instance costs memory for its facts, its series and its graphs. */
const MAX_INSTANCES = 20_000;

function limitList(instances: readonly Instance[]): Instance[] {
  requireAtMost(instances.length, MAX_INSTANCES, 'instances');
  return withoutTemporaryCopies(instances).map(limitInstance);
}

async function listByProject(
  api: LxdApi,
  query: Query,
  { onFailure, signal }: InstanceListOptions,
): Promise<readonly Instance[]> {
  const projects = await api.get<Project[]>('/1.0/projects', signal, { recursion: 1 });
  const lists = await Promise.allSettled(
    projects.map(({ name: project }) => api.get<Instance[]>('/1.0/instances', signal, { ...query, project })),
  );
  const failures = lists.flatMap((list, index) =>
    list.status === 'rejected' ? [{ project: projects[index]?.name ?? '', error: list.reason as unknown }] : [],
  );
  const [firstFailure] = failures;
  if (firstFailure && (failures.length === lists.length || !onFailure)) throw firstFailure.error;
  for (const { error, project } of failures) onFailure?.(project, error);
  return lists.flatMap((list) => (list.status === 'fulfilled' ? list.value : []));
}

/**
 * A copy with a random name is always removed, because it outlives the original for a moment before it is renamed. A
 * name like `move-of-1` could be a user's, so that instance is only removed if its UUID is unknown or not unique.
 */
function withoutTemporaryCopies(instances: readonly Instance[]): Instance[] {
  return instances.filter((instance) => {
    if (!TEMPORARY_COPY_NAME.test(instance.name)) return true;
    const uuid = uuidOf(instance);
    if (RANDOM_COPY_NAME.test(instance.name) || uuid === undefined) return false;
    return instances.every((other) => other === instance || uuidOf(other) !== uuid);
  });
}

const uuidOf = ({ expanded_config: config }: Instance): string | undefined => config?.['volatile.uuid'];
