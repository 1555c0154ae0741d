import type { Config } from '../../config/schema.ts';
import type { BmcConfig } from '../../sources/bmc/config.ts';
import type { CephConfig } from '../../sources/ceph/config.ts';
import type { DnsConfig } from '../../sources/dns/config.ts';
import type { FrrConfig } from '../../sources/frr/config.ts';
import type { OvnConfig } from '../../sources/ovn/config.ts';
import type { ProbesConfig } from '../../sources/probes/config.ts';

/** The sources that `init` extends. */
export interface ConfiguredSources {
  readonly bmc?: BmcConfig;
  readonly ceph?: CephConfig;
  readonly dns?: DnsConfig;
  readonly frr?: FrrConfig;
  readonly ovn?: OvnConfig;
  readonly probes?: ProbesConfig;
}

export const sourcesIn = (config: Config | undefined): ConfiguredSources => config?.sources ?? {};
