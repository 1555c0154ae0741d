import type { SourceError } from '../../../engine/errors.ts';

/** An item of a response, such as a peer, that could not be parsed. */
export interface UnparsedItem {
  readonly item: string;
  readonly error: SourceError;
}

/** Parses an item of a response. If it is invalid, adds its error to `unread` and returns [] for `flatMap`. */
export function tryParseItem<T>(unread: UnparsedItem[], item: string, parse: () => T): readonly T[] {
  try {
    return [parse()];
  } catch (error) {
    unread.push({ item, error: error as SourceError });
    return [];
  }
}
