import { inspect } from 'node:util';

/** A value that never appears in logs, errors, pages or JSON. */
export class Secret {
  readonly #read: () => string;

  constructor(read: () => string) {
    this.#read = read;
  }

  /** Only for use in requests. A secret file is read again at each call, so that it can be rotated. */
  reveal(): string {
    return this.#read();
  }

  toString(): string {
    return '<secret>';
  }

  toJSON(): string {
    return '<secret>';
  }

  [inspect.custom](): string {
    return '<secret>';
  }
}
