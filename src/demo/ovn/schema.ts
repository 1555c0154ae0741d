/** OVSDB column types, by the short names that the tables below use. */
const types = {
  text: 'string',
  integer: 'integer',
  flag: 'boolean',
  'optional text': { key: 'string', min: 0 },
  'optional flag': { key: 'boolean', min: 0 },
  'optional uuid': { key: { type: 'uuid' }, min: 0 },
  uuids: { key: { type: 'uuid' }, min: 0, max: 'unlimited' },
  texts: { key: 'string', min: 0, max: 'unlimited' },
  map: { key: 'string', value: 'string', min: 0, max: 'unlimited' },
  counts: { key: 'string', value: 'integer', min: 0, max: 'unlimited' },
};
export type ColumnTypeName = keyof typeof types;
/** The type of each simulated column, by table name and column name. */
export type TableSchemas = Readonly<Record<string, Readonly<Record<string, ColumnTypeName>>>>;

/** OVN_Northbound 7.0.0 */
export const northbound: TableSchemas = {
  NB_Global: {
    nb_cfg: 'integer',
    nb_cfg_timestamp: 'integer',
    sb_cfg: 'integer',
    sb_cfg_timestamp: 'integer',
    hv_cfg: 'integer',
    hv_cfg_timestamp: 'integer',
    options: 'map',
  },
  Logical_Switch: { name: 'text', other_config: 'map', acls: 'uuids', qos_rules: 'uuids', dns_records: 'uuids' },
  Logical_Switch_Port: { name: 'text', enabled: 'optional flag', up: 'optional flag' },
  Logical_Router: { name: 'text', nat: 'uuids', static_routes: 'uuids', policies: 'uuids' },
  Port_Group: { name: 'text', acls: 'uuids' },
  ACL: { action: 'text' },
  NAT: { type: 'text' },
  Load_Balancer: { name: 'text', protocol: 'optional text', vips: 'map', health_check: 'uuids' },
  Load_Balancer_Health_Check: { vip: 'text' },
  Address_Set: { name: 'text' },
  DHCP_Options: { external_ids: 'map' },
};

/** OVN_Southbound 20.27.0 */
export const southbound: TableSchemas = {
  SB_Global: { nb_cfg: 'integer' },
  Chassis: { name: 'text', hostname: 'text', encaps: 'uuids' },
  Chassis_Private: { name: 'text', nb_cfg: 'integer', nb_cfg_timestamp: 'integer' },
  Encap: { type: 'text', ip: 'text' },
  Port_Binding: {
    logical_port: 'text',
    type: 'text',
    mac: 'texts',
    up: 'optional flag',
    chassis: 'optional uuid',
    ha_chassis_group: 'optional uuid',
    external_ids: 'map',
  },
  HA_Chassis_Group: { name: 'text', ha_chassis: 'uuids' },
  HA_Chassis: { chassis: 'optional uuid', priority: 'integer', external_ids: 'map' },
  BFD: { logical_port: 'text', dst_ip: 'text', status: 'text' },
  Service_Monitor: {
    logical_port: 'text',
    ip: 'text',
    port: 'integer',
    protocol: 'optional text',
    status: 'optional text',
  },
  MAC_Binding: { logical_port: 'text' },
  FDB: { dp_key: 'integer' },
  Datapath_Binding: { tunnel_key: 'integer', external_ids: 'map' },
};

/** Open_vSwitch 8.3.1 */
export const vswitch: TableSchemas = {
  Open_vSwitch: { ovs_version: 'optional text' },
  Port: { interfaces: 'uuids', external_ids: 'map' },
  Interface: {
    name: 'text',
    type: 'text',
    error: 'optional text',
    admin_state: 'optional text',
    link_state: 'optional text',
    bfd_status: 'map',
    statistics: 'counts',
    external_ids: 'map',
  },
};

/** The built-in `_Server` database. */
export const server: TableSchemas = {
  Database: {
    name: 'text',
    model: 'text',
    connected: 'flag',
    leader: 'flag',
    cid: 'optional uuid',
    sid: 'optional uuid',
    index: 'integer',
  },
};

/** The response to `get_schema` (RFC 7047 section 3.2). */
export const describeSchema = (name: string, version: string, tables: TableSchemas): object => ({
  name,
  version,
  cksum: '0 0',
  tables: Object.fromEntries(
    Object.entries(tables).map(([table, columnTypes]) => {
      const columns = Object.entries(columnTypes).map(([column, type]) => [column, { type: types[type] }]);
      return [table, { columns: Object.fromEntries(columns) }];
    }),
  ),
});
