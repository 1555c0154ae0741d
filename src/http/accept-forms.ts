import type { App } from '../app.ts';
import { type DatedFinding, enumerate, type FindingId, findingKey, titleOf } from '../checks/framework/finding.ts';
import { describeError } from '../engine/errors.ts';
import type { Confirmation } from '../ui/context.ts';
import { removalOf } from '../verdict/expectations/removal.ts';
import { appendAcceptances as appendRemovals } from '../verdict/expectations/state-file.ts';
import { findingsOf } from '../verdict/incidents/verdict.ts';
import { isFaultOf, revoked } from '../verdict/silences/acceptances/acceptance.ts';
import { appendAcceptances } from '../verdict/silences/acceptances/files.ts';
import { parseEnd } from '../verdict/silences/acceptances/until.ts';
import { unplanned } from '../verdict/silences/planned-work/apply.ts';
import { appendPlannedWork } from '../verdict/silences/planned-work/file.ts';
import { EVERYTHING, listScopes, parseEndOfWork } from '../verdict/silences/planned-work/work.ts';
import type { FormRefusal } from './refuse-form.ts';

/** What a form asks for, by a function that stores it. */
type Change = (stateFile: string) => Confirmation;

const hasEnded: FormRefusal = {
  status: 404,
  problem: 'This fault has ended.',
  remedy: 'The page was out of date. The overview shows the current faults and acceptances.',
};

function listFindings({ evaluator }: App, form: URLSearchParams): readonly DatedFinding[] {
  const { verdict = { parts: [] } } = evaluator.records.latest ?? {};
  const keys = new Set(form.getAll('finding'));
  return findingsOf(verdict).filter(({ awaitsFirstRead, key }) => keys.has(key) && !awaitsFirstRead);
}

/** The causes, because the effects of a dead server would hide its name. */
function nameFaults(findings: readonly DatedFinding[]): string {
  const causes = findings.filter(({ cause }) => !cause);
  return enumerate([...new Set((causes.length > 0 ? causes : findings).map(titleOf))]);
}

function readAcceptance(app: App, form: URLSearchParams, by: string): Change | FormRefusal {
  const findings = listFindings(app, form).map(unplanned);
  if (findings.length === 0) return hasEnded;
  const until = form.get('until') ?? '';
  const endsAfterRecovery = form.get('ends_after_recovery') === 'true' || undefined;
  const end = { ...parseEnd(until, 'until'), endsAfterRecovery };
  const accepted = findings.map(({ check, items, state, thing }) => ({
    check,
    thing,
    state,
    items,
    unread: [],
    by,
    ...end,
  }));
  return (stateFile) => {
    appendAcceptances(stateFile, accepted);
    for (const { check, thing } of findings) app.log.info({ check, thing, until }, 'fault accepted on the page');
    const text = `Accepted the fault of ${nameFaults(findings)}`;
    const note = 'If it has already notified you, one closing message follows.';
    return { text, untilMs: end.untilMs, note };
  };
}

function readRemoval(app: App, form: URLSearchParams): Change | FormRefusal {
  const findings = listFindings(app, form).filter((finding) => removalOf(finding, app.config.expectations));
  if (findings.length === 0) return hasEnded;
  const removals = findings.flatMap((finding) => removalOf(finding, app.config.expectations) ?? []);
  return (stateFile) => {
    appendRemovals(stateFile, removals);
    for (const { thing } of findings) app.log.info({ thing }, 'removal accepted on the page');
    const text = `Accepted the removal of ${enumerate([...new Set(findings.map(titleOf))])}`;
    return { text, note: 'Whatever returns is monitored again.' };
  };
}

/** An acceptance can outlast its fault. */
function readRevocation(app: App, form: URLSearchParams): Change | FormRefusal {
  const acceptances = app.evaluator.records.latest?.verdict.acceptances ?? [];
  const findings = listFindings(app, form).filter(
    (finding) => finding.acceptedUntilMs !== undefined || acceptances.some((one) => isFaultOf(one, finding)),
  );
  const keys = new Set(form.getAll('finding'));
  for (const { key } of findings) keys.delete(key);
  const dormant = acceptances.filter((one) => keys.has(findingKey(one)));
  const all: readonly FindingId[] = [...findings, ...dormant];
  if (all.length === 0) return { ...hasEnded, problem: 'This acceptance has already ended.' };
  return (stateFile) => {
    appendAcceptances(stateFile, all.map(revoked));
    for (const { check, thing } of all) app.log.info({ check, thing }, 'acceptance ended on the page');
    const names = nameFaults(findings) || enumerate(dormant.map((one) => app.evaluator.nameOfFault(one) ?? one.thing));
    return { text: `Ended the acceptance for ${names}`, note: 'This fault can notify you again.' };
  };
}

function readWork({ evaluator, log }: App, form: URLSearchParams): Change | FormRefusal {
  const { lastKnown, latest } = evaluator.records;
  const known = latest ? [...listScopes(latest.input.facts, lastKnown), ...(latest.verdict.plannedWork ?? [])] : [];
  const scope = [EVERYTHING, ...known].find(({ thing }) => thing === form.get('planned'));
  const remedy = 'It may have been deleted or renamed. Open its current page, and try again.';
  if (!scope) return { status: 404, problem: 'There is no such instance or server.', remedy };
  const until = form.get('until') ?? '';
  const untilMs = form.has('revoke') ? 0 : parseEndOfWork(until, 'until');
  return (stateFile) => {
    appendPlannedWork(stateFile, { ...scope, untilMs });
    log.info({ thing: scope.thing, until }, untilMs ? 'work announced on the page' : 'work ended on the page');
    if (untilMs) return { text: `Announced work on ${scope.name}`, untilMs, note: 'You can start now.' };
    return { text: `Ended the work on ${scope.name}`, note: 'Whatever is still broken will notify you.' };
  };
}

export function readForm(app: App, form: URLSearchParams, user: string): Change | FormRefusal {
  try {
    if (form.has('planned')) return readWork(app, form);
    if (form.has('removed')) return readRemoval(app, form);
    return form.has('revoke') ? readRevocation(app, form) : readAcceptance(app, form, user);
  } catch (error) {
    const remedy =
      'Choose another duration. If that fails too, compare the clocks of this device and the rackwatch host.';
    return { status: 400, problem: describeError(error), remedy };
  }
}
