import * as z from 'zod';
import { checkAccess } from '../../config/http-access.ts';
import { hasCredentials, lxdAccessKeys } from '../../config/lxd-access.ts';
import type { TargetSettings } from '../../engine/source.ts';
import type { SeriesLimitSettings } from '../../engine/text/series-limit.ts';
import { type ServerName, serverTitles } from '../../protocols/lxd/api.ts';

const path = (help: string) => z.string().min(1).describe(help);

/** LXD and Incus have the same configuration keys. */
export const serverConfig = (server: ServerName) =>
  z
    .strictObject({
      ...lxdAccessKeys,
      metrics: z
        .strictObject({
          certificate: path('Client certificate (PEM) of type metrics.'),
          key_file: path('Its private key (PEM).'),
          port: z
            .int()
            .min(1)
            .max(65535)
            .optional()
            .describe('Port of core.metrics_address, if it differs from the API port.'),
        })
        .optional()
        .describe('Separate client certificate for /1.0/metrics.'),
      links: z
        .array(
          z.strictObject({
            device: z
              .string()
              .min(1)
              .describe('Name of the port, bond, VLAN or bridge on the hosts; `*` matches any text.'),
            role: z
              .string()
              .regex(/^[a-z][a-z0-9_-]*$/, 'not a role: lower case letters, digits, _ and -')
              .describe('Role of the link: wan, uplink, mesh, bmc or a custom name.'),
          }),
        )
        .default([])
        .describe('Network links of the hosts to monitor. The first matching entry applies.'),
      incusos_smart: z
        .boolean()
        .optional()
        .describe(
          'Read the SMART data of IncusOS once a day. It wakes all disks, and needs write access to the server.',
        ),
      max_body_bytes: z
        .int()
        .min(1024)
        .default(64 * 1024 * 1024)
        .describe('Maximum size of a response.'),
    })
    .superRefine(checkAccess)
    .refine(hasCredentials, {
      message: 'an https endpoint needs certificate and key_file',
      path: ['endpoints'],
    })
    .describe(`${serverTitles[server]}: the cluster, its instances, storage pools, projects and the hosts’ links.`);

export type LxdConfig = z.output<ReturnType<typeof serverConfig>> & TargetSettings & SeriesLimitSettings;
