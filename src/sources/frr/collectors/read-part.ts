import { codeOf } from '../../../engine/errors.ts';
import type { CollectInput } from '../../../engine/source.ts';

/**
 * Reads one item of a collector, such as a VRF. An invalid response or unsupported command is reported and only affects
 * this item. Other errors, such as an unreachable router, are thrown and fail the collector.
 */
export async function readItem<T>(
  item: string,
  reportItemError: CollectInput<unknown>['reportItemError'],
  read: () => T | Promise<T>,
): Promise<T | undefined> {
  try {
    return await read();
  } catch (error) {
    if (!['protocol', 'unsupported'].includes(codeOf(error))) throw error;
    reportItemError(item, error);
    return undefined;
  }
}
