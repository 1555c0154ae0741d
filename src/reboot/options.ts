import { parseArgs } from 'node:util';
import { parseDuration } from '../engine/units.ts';
import type { Host } from './host.ts';

export const usage = `usage: rackwatch-reboot [OPTION...] MEMBER...
       rackwatch-reboot [OPTION...] --all | --resume

Evacuates, reboots and restores each member, if \`rackwatch preflight\` allows it.

  --all                   reboot all members, in order of name
  --if-needed             skip members that do not need a reboot
  --until TIME            do not start on another member after this time (05:30)
                          or duration (3h)
  --resume                first finish the member that an earlier run left
                          unfinished, and clean up
  --dry-run               run preflight once for each member, and print the
                          changes without making them
  --client COMMAND        lxc or incus; by default, the one for the server type
                          that rackwatch reports
  --reboot COMMAND        shell command that reboots the member "$1"; by default
                          ssh "$1" reboot, or the IncusOS API
  --boot-id COMMAND       shell command that prints the boot ID of the member
                          "$1"; by default, it is read over ssh. If you only set
                          --reboot, the uptime from the cluster API is used
  --needs-reboot COMMAND  shell command that exits with 0 if the member "$1"
                          needs a reboot, and with 1 if not; by default, it
                          looks for /var/run/reboot-required or a newer kernel.
                          Implies --if-needed
  --wait DURATION         timeout for each step, such as 90s or 1h30m; 30m by
                          default
  --no-ceph               do not set the Ceph noout flag
  --url URL               URL of the running rackwatch
  --config FILE           use this configuration to read the cluster directly,
                          without a running rackwatch

Exits with 0 if all members are back, with 1 if the run stopped early, and with
2 for invalid arguments.
`;

const flag = { type: 'boolean' } as const;
const text = { type: 'string' } as const;
const known = {
  help: { ...flag, short: 'h' },
  all: flag,
  'if-needed': flag,
  until: text,
  resume: flag,
  'dry-run': flag,
  client: text,
  reboot: text,
  'boot-id': text,
  'needs-reboot': text,
  wait: { ...text, default: '30m' },
  'no-ceph': flag,
  url: text,
  config: text,
} as const;

export type Options = NonNullable<ReturnType<typeof parseOptions>>;

/** A name becomes an argument of ssh and a part of URLs. */
export const memberName = /^[\w.][\w.-]*$/;

/** Returns undefined for `--help`. @throws for invalid arguments */
export function parseOptions(args: readonly string[], host: Host) {
  const { positionals, tokens, values } = parseArgs({
    args: [...args],
    options: known,
    allowPositionals: true,
    tokens: true,
  });
  if (values.help) return undefined;
  for (const [name, value] of Object.entries(values)) if (value === '') throw new Error(`--${name} needs a value`);
  // Not quoted, because it may be a URL with a password.
  if (!positionals.every((name) => memberName.test(name)))
    throw new Error('the name of a member only has letters, digits, ".", "_" and "-"');
  if (values.all && positionals.length > 0) throw new Error('use either --all or names');
  if (!values.all && !values.resume && positionals.length === 0) throw new Error('name the members, or use --all');
  const waitMs = parseLimit(values.wait);
  if (waitMs === undefined) throw new Error(`--wait ${values.wait}: not a duration such as 90s, 30m or 1h30m`);
  const sources = tokens.flatMap((token) =>
    token.kind === 'option' && (token.name === 'url' || token.name === 'config') ? [token.rawName, token.value] : [],
  );
  return {
    ...values,
    members: positionals,
    /** The last `--url` or `--config`, with its value. */
    source: sources.slice(-2),
    waitMs,
    /** `--until` on the monotonic clock. */
    lastStartMs: values.until ? host.monotonic() + parseUntil(values.until, host.now()) : Number.POSITIVE_INFINITY,
  };
}

/** Whole milliseconds. Undefined for 0, which would leave no time for any step. */
const parseLimit = (value: string): number | undefined => Math.ceil(parseDuration(value) ?? 0) || undefined;

/** A time of day means its nearest occurrence, so that a run that starts too late does not get another day. */
function parseUntil(value: string, nowMs: number): number {
  const durationMs = parseLimit(value);
  if (durationMs !== undefined) return durationMs;
  const [, hours, minutes] = /^([01]?\d|2[0-3]):([0-5]\d)$/.exec(value) ?? [];
  if (hours === undefined) throw new Error(`--until ${value}: not a time such as 05:30, or a duration such as 2h`);
  return [-24, 0, 24]
    .map((shift) => new Date(nowMs).setHours(Number(hours) + shift, Number(minutes), 0, 0) - nowMs)
    .reduce((nearest, ms) => (Math.abs(ms) < Math.abs(nearest) ? ms : nearest));
}
