import { mutedUntilOf } from '../../checks/finding.ts';
import type { Ending, Endings } from '../end-reasons.ts';
import type { Verdict } from '../incidents/verdict.ts';
import { textsOf } from '../text/outage-texts.ts';
import type { Outage } from './outage.ts';
import { isServerSign } from './triggers.ts';

/** Sets the reason of an outage that has ended. */
export function followEnd(outage: Outage, endings: Endings, verdict: Verdict): void {
  if (outage.endedAtMs === undefined) outage.ending = undefined;
  // One that has ended before a restart has no signs to judge, and keeps its stored reason.
  else if (outage.seenSigns.size > 0) outage.ending = explainEnd(outage, endings);
  if (outage.ending?.untilMs === undefined) return;
  // The message says that the fault is still there, so its title must not include what was repaired.
  const things = new Set([...outage.seenSigns.values()].map(({ thing }) => thing));
  const rest = [...verdict.acceptedOutages, ...verdict.groups].find(({ findings }) =>
    findings.some((one) => things.has(one.thing) && mutedUntilOf(one) === outage.ending?.untilMs),
  );
  if (rest) outage.texts = { ...outage.texts, title: textsOf(rest).title };
}

/** Its causes and servers decide whether it was repaired, because a leftover gets its own notification. */
function explainEnd({ causes, seenSigns }: Outage, endings: Endings): Ending | undefined {
  const signs = [...seenSigns.values()];
  const deciding = signs.filter((sign) => causes.has(sign.thing) || isServerSign(sign));
  const recovery = deciding.length > 0 ? endings.findRecovery(deciding, 'all') : endings.findRecovery(signs, 'any');
  return endings.findMuting(signs) ?? recovery;
}
