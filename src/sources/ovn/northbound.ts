import type { Replica } from '../../protocols/ovsdb/replica.ts';
import { dictionary, integer, maybeFlag, maybeText, text, texts } from '../../protocols/ovsdb/tables.ts';

/**
 * Monitored columns of OVN_Northbound (ovn-nb(5)). Data that exists in both databases is read from the southbound one,
 * which contains the effective state and allows read-only access. For most object types, rackwatch counts the
 * references instead of reading the rows.
 */
export const northboundTables = {
  NB_Global: {
    columns: {
      nb_cfg: integer,
      nb_cfg_timestamp: integer,
      sb_cfg: integer,
      sb_cfg_timestamp: integer,
      hv_cfg: integer,
      hv_cfg_timestamp: integer,
      options: dictionary,
    },
  },
  Logical_Switch: {
    columns: {
      name: text,
      acls: texts,
      load_balancer: texts,
      qos_rules: texts,
      dns_records: texts,
      other_config: dictionary,
    },
  },
  Logical_Switch_Port: { columns: { name: text, enabled: maybeFlag, up: maybeFlag } },
  Logical_Router: {
    columns: { name: text, nat: texts, static_routes: texts, policies: texts, load_balancer: texts },
  },
  Port_Group: { columns: { name: text, acls: texts } },
  ACL: { columns: { action: text } },
  NAT: { columns: { type: text } },
  Load_Balancer: { columns: { name: text, protocol: maybeText, vips: dictionary, health_check: texts } },
  Load_Balancer_Health_Check: { columns: { vip: text } },
  HA_Chassis: { columns: { priority: integer } },
  Address_Set: { columns: { name: text } },
  DHCP_Options: { columns: { external_ids: dictionary } },
} as const;

export type Northbound = Replica<typeof northboundTables>;
