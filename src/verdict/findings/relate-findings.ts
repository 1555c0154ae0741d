import { findCauses } from '../../checks/framework/causes.ts';
import { type DatedFinding, type FindingId, findingKey, isCritical, isWorse } from '../../checks/framework/finding.ts';
import type { Limits } from '../../checks/framework/limit.ts';
import { findEarlierFaults } from '../../checks/members/earlier-faults.ts';
import { type AcceptanceList, covers } from '../silences/acceptances/acceptance.ts';
import type { WorkScope } from '../silences/planned-work/work-scope.ts';

interface Past {
  readonly nowMs: number;
  readonly previousFindings: readonly DatedFinding[];
  /** Set while work is announced. */
  readonly workScope?: WorkScope | undefined;
}

/** A fault that is switched off still links its cause to its effects, but is no root cause itself. */
export function relateFindings(
  faults: readonly DatedFinding[],
  acceptances: AcceptanceList,
  past: Past,
  limits: Limits,
) {
  const off = new Set(faults.filter((fault) => fault.isSwitchedOff || limits.isOff(fault.check)).map(findingKey));
  const isOn = (finding: FindingId) => !off.has(findingKey(finding));
  const all = addCausesAndAcceptances(faults, acceptances, past);
  const switchedOff = all.filter((finding) => !isOn(finding));
  if (switchedOff.length === 0) return { findings: all, switchedOff };
  const withRoot = new Map(all.filter(({ cause }) => cause && isOn(cause)).map((finding) => [finding.key, finding]));
  const alone = addCausesAndAcceptances(faults.filter(isOn), acceptances, past);
  return { findings: alone.map((finding) => withRoot.get(finding.key) ?? finding), switchedOff };
}

/** An unreachable target is `unknown` for its parts, and `degraded` for rackwatch itself. That is the same fault. */
export const isWorseThanCause = (effect: DatedFinding, cause: DatedFinding): boolean =>
  (isWorse(effect.state, cause.state) && !(effect.part === 'watching' && cause.state === 'unknown')) ||
  (effect.state === cause.state && isCritical(effect) && !isCritical(cause));

/** A finding also counts as accepted if all findings that explain it are accepted, and it is not worse than its cause. */
function addCausesAndAcceptances(
  findings: readonly DatedFinding[],
  acceptances: AcceptanceList,
  past: Past,
): readonly DatedFinding[] {
  const { nowMs, workScope } = past;
  const predatesMaintenance = findEarlierFaults(past);
  const find = (finding: DatedFinding, check: string | undefined) => {
    const acceptance = check === undefined ? undefined : acceptances.get(findingKey({ check, thing: finding.thing }));
    return acceptance && covers(acceptance, finding, nowMs) ? acceptance : undefined;
  };
  const findOwn = (finding: DatedFinding) => find(finding, finding.check) ?? find(finding, finding.supersededBy);
  const acceptanceOf = (finding: DatedFinding, cause: DatedFinding | undefined) =>
    findOwn(finding) ?? (cause && !isWorseThanCause(finding, cause) ? findOwn(cause) : undefined);
  let causes = findCauses(findings, { predatesMaintenance });
  const isMuted = (finding: DatedFinding) =>
    acceptanceOf(finding, causes.get(finding)) ?? workScope?.ofFinding(causes.get(finding) ?? finding);
  const muted = new Set(findings.filter(isMuted));
  if (muted.size > 0)
    causes = findCauses(findings, { predatesMaintenance, isAccepted: (finding) => muted.has(finding) });
  return findings.map((finding) => {
    const cause = causes.get(finding);
    const acceptance = acceptanceOf(finding, cause);
    return {
      ...finding,
      ...(cause && { cause: { check: cause.check, thing: cause.thing } }),
      ...((cause ?? finding).planned && finding.state !== 'broken' && { isMaintenance: true }),
      ...(acceptance && { acceptedUntilMs: acceptance.untilMs }),
      ...(acceptance?.endsWithFault && { isAcceptedUntilEnd: true }),
    };
  });
}
