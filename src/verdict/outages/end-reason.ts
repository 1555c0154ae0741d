import { mutedUntilOf } from '../../checks/finding.ts';
import { type EndReason, EndReasons } from '../end-reasons.ts';
import type { Verdict } from '../incidents/verdict.ts';
import type { Evaluation } from '../records.ts';
import { textsOf } from '../text/outage-texts.ts';
import { hasEnded, type Outage } from './outage.ts';
import { isServerTrigger } from './triggers.ts';

type Closing = Pick<Outage, 'endReason' | 'texts'>;

/** Returns a function that finds what the closing message of an outage says. */
export function prepareEndReasons({ input, verdict }: Evaluation): (outage: Outage) => Closing {
  let reasons: EndReasons | undefined;
  return (outage) => {
    if (!hasEnded(outage)) return { endReason: undefined, texts: outage.texts };
    reasons ??= new EndReasons(input, verdict);
    // An outage that ended before a restart has no triggers to judge, and keeps its stored reason.
    const endReason = outage.seenTriggers.size > 0 ? findReason(outage, reasons) : outage.endReason;
    const title = endReason?.untilMs === undefined ? undefined : findSilencedTitle(outage, endReason.untilMs, verdict);
    return { endReason, texts: title === undefined ? outage.texts : { ...outage.texts, title } };
  };
}

/** The causes and servers of an outage decide whether it was repaired, because a leftover gets its own notification. */
function findReason({ causes, seenTriggers }: Outage, reasons: EndReasons): EndReason | undefined {
  const triggers = [...seenTriggers.values()];
  const deciding = triggers.filter((trigger) => causes.has(trigger.thing) || isServerTrigger(trigger));
  const recovery = deciding.length > 0 ? reasons.findRecovery(deciding, 'all') : reasons.findRecovery(triggers, 'any');
  return reasons.findMuting(triggers) ?? recovery;
}

/** The message about an accepted or planned outage says that its fault is still there, so the title leaves out what was repaired. */
function findSilencedTitle({ seenTriggers }: Outage, untilMs: number, verdict: Verdict): string | undefined {
  const things = new Set([...seenTriggers.values()].map(({ thing }) => thing));
  const rest = [...verdict.acceptedOutages, ...verdict.groups].find(({ findings }) =>
    findings.some((finding) => things.has(finding.thing) && mutedUntilOf(finding) === untilMs),
  );
  return rest && textsOf(rest).title;
}
