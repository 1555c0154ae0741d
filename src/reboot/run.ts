import type { Api } from './api.ts';
import type { Host } from './host.ts';
import type { Lock } from './lock.ts';
import type { Options } from './options.ts';
import type { Output } from './output.ts';
import type { ChangeRecord } from './record.ts';

/** One call of `rackwatch-reboot`. */
export interface Run {
  readonly options: Options;
  /** The command `lxc` or `incus`. */
  readonly client: string;
  readonly host: Host;
  readonly output: Output;
  readonly api: Api;
  readonly lock: Lock;
  readonly record: ChangeRecord;
  /** The certificates that the cluster has had during the run. ACME can renew it at any time. */
  readonly certificates: Set<string>;
  /** For the summary. */
  readonly finished: string[];
  readonly notes: Set<string>;
}
