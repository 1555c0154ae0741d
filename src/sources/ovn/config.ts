import * as z from 'zod';
import { duration } from '../../config/duration.ts';
import { hasValidPort, invalidPortMessage } from '../../config/port.ts';
import type { TargetSettings } from '../../engine/source.ts';
import { parseRemote, serverOf } from '../../protocols/ovsdb/transport.ts';

/** Name of the single target that reads both the northbound and the southbound database. */
export const DATABASES_TARGET = 'ovn';

const invalidRemote = 'not an OVSDB server: ssl:HOST:PORT, tcp:HOST:PORT or unix:/PATH';

const remote = z
  .string()
  .regex(/^(unix:\/.+|(tcp|ssl):(\[[0-9a-fA-F:.%a-z]+\]|[^[\]:\s]+):\d{1,5})$/, { error: invalidRemote, abort: true })
  .refine(hasValidPort, { error: invalidPortMessage, abort: true })
  .refine(isRemote, invalidRemote);

function isRemote(address: string): boolean {
  try {
    parseRemote(address);
    return true;
  } catch {
    return false;
  }
}

const remotes = (help: string) =>
  z
    .array(remote)
    .refine((list) => new Set(list.map(serverOf)).size === list.length, 'a server is listed twice')
    .default([])
    .describe(help);

const vswitch = z.strictObject({
  member: z.string().min(1).describe('Name of the member in LXD or Incus.'),
  database: remote.describe('Open_vSwitch database: unix:/PATH, ssl:HOST:PORT or tcp:HOST:PORT.'),
  vswitchd: z.string().min(1).optional().describe('Control socket of ovs-vswitchd; `*` matches the process id.'),
  controller: z.string().min(1).optional().describe('Control socket of ovn-controller; `*` matches the process id.'),
});

const path = (help: string) => z.string().min(1).describe(help);

export const ovnConfig = z
  .strictObject({
    northbound: remotes('Every server of the northbound database: ssl:HOST:PORT, tcp:HOST:PORT or unix:/PATH.'),
    southbound: remotes('Every server of the southbound database. A read-only listener is enough.'),
    tls: z
      .strictObject({
        authority: path('CA certificate (PEM) of the servers.'),
        certificate: path('Client certificate (PEM). Servers usually require one.').optional(),
        key_file: path('Private key of the client certificate (PEM).').optional(),
        server_names: z
          .array(z.string().min(1))
          .default([])
          .describe('Allowed names in the certificates of the servers. By default, only the CA is checked.'),
      })
      .refine(({ certificate, key_file }) => (certificate === undefined) === (key_file === undefined), {
        message: 'certificate and key_file must be set together',
        path: ['certificate'],
      })
      .optional()
      .describe('Required for ssl: servers. The files are read for each connection.'),
    vswitches: z
      .array(vswitch)
      .refine((list) => new Set(list.map(({ member }) => member)).size === list.length, 'a member is listed twice')
      .refine(
        (list) => list.every(({ member }) => member !== DATABASES_TARGET),
        `the name ${DATABASES_TARGET} is reserved`,
      )
      .default([])
      .describe('Open vSwitch databases of the members, for tunnels, errors and dropped packets.'),
    answer_timeout: duration()
      .prefault('3s')
      .describe('Time without a response after which the connection to a server is closed.'),
    unixctl: z
      .strictObject({
        northbound: path('Control socket of the northbound ovsdb-server.').optional(),
        southbound: path('Control socket of the southbound ovsdb-server.').optional(),
        northd: path('Control socket of ovn-northd; `*` matches the process id.').optional(),
      })
      .default({})
      .describe('Control sockets on this host, for RAFT and northd. They usually require root.'),
    max_message_bytes: z
      .int()
      .min(65_536)
      .default(256 * 1024 * 1024)
      .describe('Maximum size of a message. The first message contains all monitored data of a database.'),
  })
  .refine(({ northbound, southbound }) => northbound.length + southbound.length > 0, {
    message: 'northbound or southbound needs a server',
    path: ['southbound'],
  })
  .refine(
    ({ northbound, southbound, tls, vswitches }) =>
      tls !== undefined ||
      [...northbound, ...southbound, ...vswitches.map(({ database }) => database)].every(
        (address) => !address.startsWith('ssl:'),
      ),
    { message: 'an ssl: server needs tls', path: ['tls'] },
  )
  .describe('OVN: its databases and their RAFT clusters, gateways, ports, networks and chassis.');

export type OvnConfig = z.output<typeof ovnConfig>;
/** The configuration of OVN plus the settings that all sources have. */
export type OvnSettings = OvnConfig & TargetSettings;
