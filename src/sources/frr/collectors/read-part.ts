import { codeOf } from '../../../engine/errors.ts';
import type { CollectInput } from '../../../engine/source.ts';

/**
 * Reads a part of a collector's data. An invalid response or unsupported command is reported and only affects this
 * part. Other errors, such as an unreachable router, are thrown and fail the collector.
 */
export async function readPart<T>(
  part: string,
  reportItemError: CollectInput<unknown>['reportItemError'],
  read: () => T | Promise<T>,
): Promise<T | undefined> {
  try {
    return await read();
  } catch (error) {
    if (!['protocol', 'unsupported'].includes(codeOf(error))) throw error;
    reportItemError(part, error);
    return undefined;
  }
}
