import { inspect } from 'node:util';

/** A value that never appears in logs, errors, pages or JSON. */
export class Secret {
  readonly #read: () => string;

  constructor(read: () => string) {
    this.#read = read;
  }

  /** Only use the value to authenticate. A secret in a file is read again on each call, so that it can be rotated. */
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
