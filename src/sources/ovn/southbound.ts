import type { Replica } from '../../protocols/ovsdb/replica.ts';
import {
  dictionary,
  integer,
  maybeFlag,
  maybeInteger,
  maybeText,
  type RowOf,
  text,
  texts,
} from '../../protocols/ovsdb/tables.ts';

/** Monitored columns of OVN_Southbound (ovn-sb(5)). Excludes logical flows, which make up most of the data. */
export const southboundTables = {
  SB_Global: { columns: { nb_cfg: integer, options: dictionary } },
  Chassis: {
    columns: { name: text, hostname: text, encaps: texts, external_ids: dictionary, other_config: dictionary },
  },
  Chassis_Private: { columns: { name: text, nb_cfg: integer, nb_cfg_timestamp: integer } },
  Encap: { columns: { type: text, ip: text } },
  Port_Binding: {
    columns: {
      logical_port: text,
      type: text,
      mac: texts,
      up: maybeFlag,
      chassis: maybeText,
      ha_chassis_group: maybeText,
      external_ids: dictionary,
    },
  },
  HA_Chassis_Group: { columns: { name: text, ha_chassis: texts } },
  HA_Chassis: { columns: { chassis: maybeText, priority: integer, external_ids: dictionary } },
  BFD: { columns: { logical_port: text, dst_ip: text, status: text } },
  Service_Monitor: {
    columns: { logical_port: text, ip: text, port: integer, protocol: maybeText, status: maybeText },
  },
  Load_Balancer: { columns: { name: text, vips: dictionary } },
  Datapath_Binding: { columns: { tunnel_key: integer, external_ids: dictionary } },
} as const;

/** Addresses that routers and switches have learned. These tables can be far larger than all others. */
export const learnedTables = {
  MAC_Binding: { columns: { logical_port: text } },
  FDB: { columns: { dp_key: maybeInteger } },
} as const;

export type LearnedAddresses = Replica<typeof learnedTables>;
export type Southbound = Replica<typeof southboundTables>;
export type PortBinding = RowOf<typeof southboundTables.Port_Binding>;
