import * as z from 'zod';
import { memberName } from './options.ts';

/** In seconds, at a wall time. */
const uptimeSchema = z.object({ uptime: z.number(), atMs: z.number() });
/** Identifies one boot of a server. */
const bootSchema = z.union([z.object({ id: z.string() }), uptimeSchema]);
/** The same, according to the API of the member. LXD 5.0 reports no uptime. */
const daemonSchema = z.object({ pid: z.number().optional(), boot: uptimeSchema.optional() });

export const progressSchema = z.object({
  member: z.string().regex(memberName),
  /** The step that is next, or has begun. */
  step: z.enum(['ask', 'evacuate', 'confirm', 'reboot', 'restore', 'start', 'recover']),
  /** Ids of the daemons and instances that have worked, and must work again. */
  running: z.array(z.string()),
  /** The instances among them that did not run at the last listing. Absent in a record of 0.5. */
  stopped: z.array(z.string()).optional(),
  /** Ids of the instances of the other members that ran then. */
  others: z.array(z.string()).optional(),
  /** The boot that the reboot must end. */
  boot: bootSchema.optional(),
  daemon: daemonSchema.optional(),
  isRebooted: z.boolean(),
  /** Whether an evacuation or a restore may have run since the last listing. */
  mayHaveStopped: z.boolean(),
});

export type Boot = z.infer<typeof bootSchema>;
export type Daemon = z.infer<typeof daemonSchema>;
export type Progress = Readonly<z.infer<typeof progressSchema>>;
export type Step = Progress['step'];
/** A member can be `online` although a failed evacuation has moved some of its instances. */
export type Evacuation = 'online' | 'partial' | 'complete';

/** The facts that a successful step adds. */
export type Outcome = Partial<Omit<Progress, 'member' | 'step'>>;

export const isInstanceId = (id: string): boolean => id.startsWith('instance.');

export const daemonsOf = ({ running }: Progress): readonly string[] => running.filter((id) => !isInstanceId(id));

/** Only the name of the project can have dots. */
export const nameOfId = (id: string): string => id.replace(/^instance\.(.*)\./s, '$1/');

export const begin = (member: string): Progress => ({
  member,
  step: 'ask',
  running: [],
  stopped: [],
  isRebooted: false,
  mayHaveStopped: false,
});

/** The state after a successful step; undefined if the member is finished. */
export function advance(before: Progress, outcome: Outcome): Progress | undefined {
  const progress = { ...before, ...outcome };
  switch (progress.step) {
    case 'ask':
      return { ...progress, step: 'evacuate', mayHaveStopped: true };
    case 'evacuate':
      return { ...progress, step: 'confirm' };
    case 'confirm':
      return { ...progress, step: progress.isRebooted ? 'restore' : 'reboot' };
    case 'reboot':
      return { ...progress, step: 'restore', isRebooted: true };
    case 'restore':
      return { ...progress, step: 'start' };
    case 'start':
      return { ...progress, step: progress.isRebooted ? 'recover' : 'ask' };
    case 'recover':
      return undefined;
  }
}

/**
 * The state in which an interrupted member continues. A yes of the earlier run no longer counts, so that is never the
 * evacuation or the reboot. The servers refuse to evacuate a member that is not online, so a partial one is undone.
 */
export function resume(left: Progress, evacuation: Evacuation, hasNewBoot: boolean): Progress {
  const isRebooted = left.isRebooted || hasNewBoot;
  const isRestoredByHand = evacuation === 'online' && isEvacuated(left);
  const next = { online: 'start', partial: 'restore', complete: isRebooted ? 'restore' : 'confirm' } as const;
  return { ...left, step: next[evacuation], isRebooted, mayHaveStopped: left.mayHaveStopped || isRestoredByHand };
}

export const isEvacuated = ({ step }: Progress): boolean => ['confirm', 'reboot', 'restore'].includes(step);

/** The state of a member whose step has not succeeded. */
export function describeProgress({ isRebooted, member, step }: Progress): string {
  const was = `${member} was ${isRebooted ? 'rebooted' : 'not rebooted'}`;
  return {
    ask: `${was}, and some of its instances may be on other members`,
    evacuate: `${member} may be partly evacuated, and was not rebooted`,
    confirm: `${member} is evacuated, and was not rebooted`,
    reboot: `${member} is evacuated, and may be down`,
    restore: `${was}, and may still be evacuated`,
    start: `${was} and is online, but some of its instances may be stopped`,
    recover: `${was} and is restored, but the cluster has not recovered`,
  }[step];
}
