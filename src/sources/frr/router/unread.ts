import type { SourceError } from '../../../engine/errors.ts';

/** An invalid part of a response: its name and its error. */
export interface Unread {
  readonly item: string;
  readonly error: SourceError;
}

/** Parses a part of a response. If it is invalid, adds its error to `unread` and returns [] for `flatMap`. */
export function parsePart<T>(unread: Unread[], item: string, parse: () => T): readonly T[] {
  try {
    return [parse()];
  } catch (error) {
    unread.push({ item, error: error as SourceError });
    return [];
  }
}
