import type { Operation } from '../api.ts';
import type { Entity } from '../entity.ts';
import { entitiesOf } from '../entity.ts';

/** A failed operation. Its other fields are dropped, because they hold commands, environments and secrets. */
export interface Failure {
  readonly id: string;
  /** In milliseconds since the epoch. */
  readonly at: number;
  readonly description: string;
  readonly error: string;
  readonly location: string | undefined;
  readonly entity: Entity | undefined;
  /** The instance has never run. A failed start can set its time of last use, so the server no longer shows that. */
  readonly isNew?: boolean;
}

const MAX_ERROR_LENGTH = 4000;
/** The request has what it wanted. Scripts and playbooks cause these errors all the time. */
const needless = /^The (instance|container) is already (running|stopped|frozen)$/;
/** Before LXD 6, `start --all` is one operation, whose error has a line for each instance. */
const errorOfInstance = /^ - Instance: ([^:\s]+): (.*)$/gm;

/** Keeps the end, where a chain of errors has its cause. */
const shorten = (error: string): string =>
  error.length <= MAX_ERROR_LENGTH
    ? error
    : `${error.slice(0, MAX_ERROR_LENGTH / 2)} ${error.slice(1 - MAX_ERROR_LENGTH / 2)}`;

/** @param project that of the event */
export function failuresOf(operation: Operation, at: number, project?: string): readonly Failure[] {
  const { description, err, id = at, location, status } = operation;
  if (status !== 'Failure' || typeof err !== 'string') return [];
  const [entity] = entitiesOf(operation, project);
  const several = entity
    ? [...err.matchAll(errorOfInstance)].map(([, name = '', error = '']) => ({ entity: { ...entity, name }, error }))
    : [];
  return (several.length > 0 ? several : [{ entity, error: err }])
    .filter(({ error }) => !needless.test(error))
    .map((failure, index) => ({
      id: `${String(id).slice(0, 64)} ${index}`,
      at,
      description,
      error: shorten(failure.error),
      location: typeof location === 'string' ? location : undefined,
      entity: failure.entity,
    }));
}
