import { readdirSync, readFileSync } from 'node:fs';

export interface RecordedEvent {
  readonly type: string;
  readonly timestamp: string;
  readonly metadata: {
    readonly action?: string;
    readonly description?: string;
    readonly status?: string;
    readonly source?: string;
    readonly requestor?: { readonly protocol: string };
  };
}

export interface RecordedState {
  readonly status: string;
  readonly last_used_at: string;
  readonly location: string;
  readonly config: Readonly<Record<string, string>>;
}

export interface RecordedCase {
  readonly before: RecordedState;
  readonly events: readonly RecordedEvent[];
  readonly after: RecordedState;
}

const folder = new URL('../../fixtures/lxd/lifecycle/', import.meta.url);

export const releases = readdirSync(folder)
  .filter((file) => file.endsWith('.json'))
  .map((file) => file.replace('.json', ''));

/** What has happened to the container web/c1, by the name of the case. */
export const casesOf = (release: string): Readonly<Record<string, RecordedCase>> =>
  JSON.parse(readFileSync(new URL(`${release}.json`, folder), 'utf8'));

/** A file about the virtual machine default/vm1. @param state such as `incus-6.0.4/paused` */
export const ofMachine = (state: string, file: string): string =>
  readFileSync(new URL(`../vm/${state}/${file}`, folder), 'utf8');
