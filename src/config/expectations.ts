import * as z from 'zod';

const text = z.string().min(1);

/** The key `expectations:` of the configuration. */
export const expectationsConfig = z
  .strictObject({
    state_file: text
      .optional()
      .describe(
        'File for the learned things, so that missing things are reported after a restart as well. Its directory must be writable.',
      ),
    expected: z
      .array(z.strictObject({ source: text, target: text, kind: text, name: text }))
      .default([])
      .describe(
        'Things that must exist even if rackwatch has never seen them: `{ source: frr, target: frr01, kind: bgp_peer, name: "default 192.0.2.1" }`. The labels of `rackwatch_expected_missing` show the kinds and names.',
      ),
    accepted: z
      .array(
        z
          .strictObject({
            source: text.optional(),
            target: text.optional(),
            kind: text.optional(),
            name: text.optional(),
          })
          .refine((pattern) => Object.keys(pattern).length > 0, 'an empty entry would accept everything'),
      )
      .default([])
      .describe('Things that are never reported as missing. All keys of an entry must match.'),
  })
  .prefault({})
  .describe('Reports missing things: things that existed before, and things that are listed here.');

export type ExpectationsConfig = z.output<typeof expectationsConfig>;
