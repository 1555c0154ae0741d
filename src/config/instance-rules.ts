import * as z from 'zod';
import { checkAccess } from './http-access.ts';
import { hasCredentials, lxdAccessKeys } from './lxd-access.ts';

const globKey = (subject: string) => z.string().min(1).optional().describe(`${subject}; \`*\` matches any text.`);

export const instanceRules = z
  .array(
    z
      .strictObject({
        project: globKey('Project'),
        name: globKey('Name of the instance'),
        profile: globKey('Profile of the instance'),
        config: z
          .record(z.string().min(1), z.string())
          .optional()
          .describe('Configuration keys of the instance with their values: `{ user.service: dns }`.'),
      })
      .refine(
        (rule) => Object.values(rule).some((value) => value !== undefined),
        'an empty rule would match every instance',
      ),
  )
  .default([])
  .describe('Rules that select LXD or Incus instances. New instances are found within a minute.');

/** Schema of the key `lxd`. @param rightsHelp a sentence about the rights that the certificate needs */
export const lxdAccessSchema = (rightsHelp: string) =>
  z
    .strictObject({
      ...lxdAccessKeys,
      certificate: lxdAccessKeys.certificate.describe(`Client certificate (PEM). ${rightsHelp}`),
    })
    .superRefine(checkAccess)
    .refine(hasCredentials, { message: 'an https endpoint needs certificate and key_file', path: ['endpoints'] })
    .optional()
    .describe(
      'Connection to the LXD or Incus server of the instances. By default, that of the source `lxd` or `incus`.',
    );
