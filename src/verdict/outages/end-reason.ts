import { type DatedFinding, mutedUntilOf } from '../../checks/framework/finding.ts';
import { EndReasons } from '../end-reasons.ts';
import { isServerTrigger } from '../incidents/urgency.ts';
import type { Verdict } from '../incidents/verdict.ts';
import type { Evaluation } from '../records.ts';
import { textsOf } from '../text/outage-texts.ts';
import { hasEnded, type Outage } from './outage.ts';

type Closing = Pick<Outage, 'endReason' | 'texts'>;

/** Returns a function that finds what the closing message of an outage says. */
export function prepareEndReasons({ input, verdict }: Evaluation): (outage: Outage) => Closing {
  let reasons: EndReasons | undefined;
  return (outage) => {
    if (!hasEnded(outage)) return { endReason: undefined, texts: outage.texts };
    reasons ??= new EndReasons(input, verdict);
    const { endReason, seenTriggers, texts } = outage;
    // An outage that ended before a restart has no triggers to judge, and keeps its stored reason.
    if (seenTriggers.size === 0) return { endReason, texts };
    const { muting, recovery } = findReasons(outage, reasons);
    const title = muting?.untilMs === undefined ? undefined : findSilencedTitle(outage, muting.untilMs, verdict);
    if (title !== undefined) return { endReason: muting, texts: { ...texts, title } };
    // The title names the causes, so their repair counts if nothing silenced can take their place.
    return { endReason: recovery ?? muting, texts };
  };
}

/**
 * The causes and servers of an outage decide whether it was repaired, because a leftover gets its own notification.
 * An accepted instance says nothing about its server.
 */
function findReasons({ causes, seenTriggers }: Outage, reasons: EndReasons) {
  const seen = [...seenTriggers.values()];
  const isOfGuest = ({ part }: DatedFinding) => part === 'instances' || part === 'services';
  const triggers = seen.some(isServerTrigger)
    ? seen.filter((trigger) => isServerTrigger(trigger) || !isOfGuest(trigger))
    : seen;
  const deciding = triggers.filter((trigger) => causes.has(trigger.thing) || isServerTrigger(trigger));
  const recovery = deciding.length > 0 ? reasons.findRecovery(deciding, 'all') : reasons.findRecovery(triggers, 'any');
  return { muting: reasons.findMuting(triggers), recovery };
}

/** The message about an accepted or planned outage says that its fault is still there, so the title leaves out what was repaired. */
function findSilencedTitle({ seenTriggers }: Outage, untilMs: number, verdict: Verdict): string | undefined {
  const things = new Set([...seenTriggers.values()].map(({ thing }) => thing));
  const rest = [...verdict.acceptedOutages, ...verdict.groups].find(({ findings }) =>
    findings.some((finding) => things.has(finding.thing) && mutedUntilOf(finding) === untilMs),
  );
  return rest && textsOf(rest).title;
}
