import * as z from 'zod';

const text = z.string().min(1);

/** The key `expectations:` of the configuration. */
export const expectationsConfig = z
  .strictObject({
    state_file: text
      .default('state/state.json')
      .describe(
        'Everything that rackwatch stores is in this file or next to it. The default is in `$STATE_DIRECTORY` if systemd sets that, in `/var/lib/rackwatch` for a configuration in `/etc/rackwatch`, and otherwise in `state/` next to the configuration.',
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
