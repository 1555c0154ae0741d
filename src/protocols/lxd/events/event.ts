import { SourceError } from '../../../engine/errors.ts';
import { isObject, parseJson } from '../../json.ts';
import type { Operation } from '../api.ts';
import { decodeEntity, type Entity } from '../entity.ts';
import { isMaintenance, type Maintenance, maintenanceOf } from '../maintenance.ts';
import { type Failure, failuresOf } from './failure.ts';
import { type InstanceRequest, requestOf } from './request.ts';

/** The event fields that rackwatch uses. https://documentation.ubuntu.com/lxd/latest/reference/events/ */
export type LxdEvent =
  | {
      readonly kind: 'lifecycle';
      readonly action: string;
      readonly entity?: Entity | undefined;
      /** Set for events about a member. */
      readonly member?: string;
      /** Set for events about an instance, its snapshots or backups. */
      readonly instance?: { readonly project: string; readonly name: string };
      /** Set if the event names a client. Some releases omit the client that has stopped a virtual machine. */
      readonly requested?: true;
      /** The member that has sent the event. */
      readonly location?: string;
      readonly at: number;
    }
  | {
      readonly kind: 'maintenance';
      readonly maintenance: Maintenance;
      /** Id of the operation. */
      readonly id?: string;
      /** The instance that the operation has begun to stop. */
      readonly stopping?: { readonly project: string; readonly name: string };
      readonly succeeded: boolean;
      readonly failures?: readonly Failure[];
      readonly at: number;
    }
  | {
      /**
       * With `change`, the operation changes an instance. LXD 5.0 only lists those of the default project.
       * With `image`, it changes images. LXD 5.0 can delete one without a lifecycle event.
       */
      readonly kind: 'change' | 'failure' | 'image';
      readonly request?: InstanceRequest | undefined;
      readonly failures?: readonly Failure[];
      readonly at: number;
    };

export type LifecycleEvent = Extract<LxdEvent, { readonly kind: 'lifecycle' }>;

/** Whether the operation changes the state of an instance before the server sends a lifecycle event about it. */
export const changesInstance = ({ description }: Pick<Operation, 'description'>): boolean =>
  isMaintenance(description) ||
  /^(Starting|Stopping|Restarting|Migrating|Live-migrating|Renaming|Deleting) instance$/.test(description);

/** Actions that only read data, or that access the console, files or programs of an instance. */
const readOnlyActions = /^instance-(?:console|exec|file|log|metadata)|-retrieved$/;

/** Whether the action can change the instance list or an instance's state. */
export const canChangeInstance = ({ action }: { readonly action: string }): boolean => !readOnlyActions.test(action);

/** Whether the event can come with a change of any cached response. */
export const isChange = (event: LxdEvent): boolean => event.kind !== 'lifecycle' || !readOnlyActions.test(event.action);

/** Lifecycle actions, and the paths whose responses they change. */
const changedLists: readonly (readonly [action: RegExp, paths: RegExp])[] = [
  [/^network-(created|deleted|renamed|updated)$/, /^\/1\.0\/networks/],
  [/^network-(forward|load-balancer|peer)-/, /^\/1\.0\/networks\/[^/]+\/(forwards|load-balancer|peers)/],
  [/^project-/, /^\/1\.0\/projects/],
  [/^storage-pool-/, /^\/1\.0\/storage-pools/],
];

/** Paths of networks, projects or pools whose cached responses are outdated after the action. */
export const outdatedPaths = ({ action }: { readonly action: string }): RegExp | undefined =>
  changedLists.find(([actions]) => actions.test(action))?.[1];

/** Whether a user has changed an instance, a network, a project or a pool. Incus reports a backend's health by itself. */
export const isOrdinaryWork = (event: { readonly action: string; readonly requested?: true }): boolean =>
  (outdatedPaths(event) !== undefined && event.action !== 'network-load-balancer-health-changed') ||
  (event.requested === true && event.action.startsWith('instance-') && canChangeInstance(event));

/** Returns undefined for events that rackwatch does not use. @throws SourceError `protocol` for invalid messages */
export function decodeEvent(text: string): LxdEvent | undefined {
  const { location, metadata, project, timestamp, type } = parse(text);
  const at = Date.parse(String(timestamp));
  if (typeof type !== 'string' || !(at > 0)) throw invalidEventError();
  if (!isObject(metadata)) return undefined;
  if (type === 'lifecycle') return decodeLifecycle(metadata, at, location);
  if (type !== 'operation' || typeof metadata['description'] !== 'string') return undefined;
  const operation = metadata as unknown as Operation;
  const ownProject = (typeof project === 'string' && project) || undefined;
  const failures = failuresOf(operation, at, ownProject);
  const event = decodeOperation(operation, at, ownProject);
  return failures.length === 0 ? event : { ...(event ?? { kind: 'failure', at }), failures };
}

function decodeOperation(
  operation: Operation,
  at: number,
  project?: string,
): Exclude<LxdEvent, { kind: 'lifecycle' }> | undefined {
  if (operation.status === 'Success' && / images?$/.test(operation.description)) return { kind: 'image', at };
  const maintenance = maintenanceOf(operation);
  const request = requestOf(operation, at, project);
  if (!maintenance) return request || changesInstance(operation) ? { kind: 'change', at, request } : undefined;
  const { id, status } = operation;
  const stopping = decodeStopping(operation.metadata);
  return {
    kind: 'maintenance',
    maintenance,
    ...(id && { id }),
    ...(stopping && { stopping }),
    succeeded: status === 'Success',
    at,
  };
}

/** Restores also report their progress under this key. */
function decodeStopping(details: unknown) {
  const progress = isObject(details) && details['evacuation_progress'];
  const [, name, project] =
    (typeof progress === 'string' && /^Stopping "([^"]+)" in project "([^"]+)"$/.exec(progress)) || [];
  return name && project ? { project, name } : undefined;
}

function decodeLifecycle(
  { action, requestor, source }: Readonly<Record<string, unknown>>,
  at: number,
  location: unknown,
): LxdEvent | undefined {
  if (typeof action !== 'string') return undefined;
  const entity = decodeEntity(source);
  return {
    kind: 'lifecycle',
    action,
    at,
    entity,
    ...(entity?.kind === 'cluster/members' && { member: entity.name }),
    ...(entity?.kind === 'instances' && { instance: { project: entity.project, name: entity.name } }),
    ...(typeof location === 'string' && { location }),
    ...(isClient(requestor) ? { requested: true } : {}),
  };
}

/** Without a client, LXD 6.8 and later send a requestor with empty fields. `cluster` is another member. */
const isClient = (requestor: unknown): boolean =>
  isObject(requestor) && Boolean(requestor['protocol']) && requestor['protocol'] !== 'cluster';

function parse(text: string): Readonly<Record<string, unknown>> {
  let message: unknown;
  try {
    message = parseJson(text);
  } catch {
    // The error is dropped, because it quotes the text, and events of operations can contain secrets.
  }
  if (!isObject(message)) throw invalidEventError();
  return message;
}

const invalidEventError = (): SourceError =>
  new SourceError('protocol', 'a message of /1.0/events is not an LXD event');
