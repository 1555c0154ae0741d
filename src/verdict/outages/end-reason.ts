import { mutedUntilOf } from '../../checks/finding.ts';
import type { EndReason, EndReasons } from '../end-reasons.ts';
import type { Verdict } from '../incidents/verdict.ts';
import { textsOf } from '../text/outage-texts.ts';
import type { Outage } from './outage.ts';
import { isServerTrigger } from './triggers.ts';

/** Sets the reason of an outage that has ended. */
export function followEnd(outage: Outage, endings: EndReasons, verdict: Verdict): void {
  if (outage.endedAtMs === undefined) outage.ending = undefined;
  // One that has ended before a restart has no signs to judge, and keeps its stored reason.
  else if (outage.seenTriggers.size > 0) outage.ending = explainEnd(outage, endings);
  if (outage.ending?.untilMs === undefined) return;
  // The message says that the fault is still there, so its title must not include what was repaired.
  const things = new Set([...outage.seenTriggers.values()].map(({ thing }) => thing));
  const rest = [...verdict.acceptedOutages, ...verdict.groups].find(({ findings }) =>
    findings.some((one) => things.has(one.thing) && mutedUntilOf(one) === outage.ending?.untilMs),
  );
  if (rest) outage.texts = { ...outage.texts, title: textsOf(rest).title };
}

/** Its causes and servers decide whether it was repaired, because a leftover gets its own notification. */
function explainEnd({ causes, seenTriggers }: Outage, endings: EndReasons): EndReason | undefined {
  const signs = [...seenTriggers.values()];
  const deciding = signs.filter((trigger) => causes.has(trigger.thing) || isServerTrigger(trigger));
  const recovery = deciding.length > 0 ? endings.findRecovery(deciding, 'all') : endings.findRecovery(signs, 'any');
  return endings.findMuting(signs) ?? recovery;
}
