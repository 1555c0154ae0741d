import * as z from 'zod';
import { memberName } from './options.ts';

/** Identifies one boot of a server: by its id, or by its uptime in seconds at a wall time. */
const bootSchema = z.union([z.object({ id: z.string() }), z.object({ uptime: z.number(), atMs: z.number() })]);

export const progressSchema = z.object({
  member: z.string().regex(memberName),
  /** The step that is next, or has begun. */
  step: z.enum(['ask', 'evacuate', 'confirm', 'reboot', 'restore', 'start', 'recover']),
  /** Ids of the daemons and instances that worked before the evacuation. */
  running: z.array(z.string()),
  /** The boot that the reboot must end. */
  boot: bootSchema.optional(),
  isRebooted: z.boolean(),
  /** Whether an operation has failed or had no witness, so that it may have left instances stopped. */
  mayHaveStopped: z.boolean(),
});

export type Boot = z.infer<typeof bootSchema>;
export type Progress = Readonly<z.infer<typeof progressSchema>>;
export type Step = Progress['step'];
export type Evacuation = 'none' | 'partial' | 'complete';

/** The facts that a successful step adds. */
export type Outcome = Partial<Omit<Progress, 'member' | 'step'>>;

export const begin = (member: string): Progress => ({
  member,
  step: 'ask',
  running: [],
  isRebooted: false,
  mayHaveStopped: false,
});

/** The state after a successful step; undefined if the member is finished. */
export function advance(before: Progress, outcome: Outcome): Progress | undefined {
  const progress = { ...before, ...outcome };
  switch (progress.step) {
    case 'ask':
      return { ...progress, step: 'evacuate' };
    case 'evacuate':
      return { ...progress, step: 'confirm' };
    case 'confirm':
      return { ...progress, step: progress.isRebooted ? 'restore' : 'reboot' };
    case 'reboot':
      return { ...progress, step: 'restore', isRebooted: true };
    case 'restore':
      return { ...progress, step: progress.mayHaveStopped ? 'start' : 'recover' };
    case 'start':
      return { ...progress, step: 'recover' };
    case 'recover':
      return progress.isRebooted ? undefined : begin(progress.member);
  }
}

/**
 * The state in which an interrupted member continues. A yes of the earlier run no longer counts, so that is never the
 * evacuation or the reboot. An incomplete evacuation is undone first, because most releases refuse to repeat it.
 */
export function resume(left: Progress, evacuation: Evacuation, hasNewBoot: boolean): Progress {
  const isRebooted = left.isRebooted || hasNewBoot;
  if (left.step === 'ask' || left.step === 'recover') return left;
  const step = !isRebooted && evacuation === 'complete' ? 'confirm' : 'restore';
  return { ...left, step, isRebooted, mayHaveStopped: true };
}

export const isRestored = ({ step }: Progress): boolean => step === 'start' || step === 'recover';

/** The state of a member whose step has not succeeded. */
export function describeProgress({ isRebooted, member, step }: Progress): string {
  const was = `${member} was ${isRebooted ? 'rebooted' : 'not rebooted'}`;
  return {
    ask: `${member} is unchanged`,
    evacuate: `${member} may be partly evacuated, and was not rebooted`,
    confirm: `${member} is evacuated, and was not rebooted`,
    reboot: `${member} is evacuated, and may be down`,
    restore: `${was}, and may still be evacuated`,
    start: `${was} and is restored, but some of its instances may be stopped`,
    recover: `${was} and is restored, but the cluster has not recovered`,
  }[step];
}
