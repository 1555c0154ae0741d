import type { DatedFinding } from '../../checks/framework/finding.ts';
import { affectsState, findingKey, titleOf } from '../../checks/framework/finding.ts';
import { formatDuration } from '../../usage/format.ts';
import { lookOf } from '../../verdict/incidents/states/looks.ts';
import { adviceOf, needsAction } from '../../verdict/text/advice.ts';
import type { IncidentParts } from '../../verdict/text/description.ts';
import { usePage } from '../context.ts';
import { type RunbookSubject, runbookUrl, urlOfThing } from '../urls.ts';
import { Accept, AcceptRemoval, EndAcceptance, MutedUntil } from './accept.tsx';
import { Card, joined, Link, Mark, Since } from './basics.tsx';

interface OfFinding {
  readonly finding: DatedFinding;
}

export const RunbookLink = ({ of }: { readonly of: RunbookSubject }) => (
  <Link class="button" to={runbookUrl(of)} aria-label={`${of.check} runbook`}>
    Runbook
  </Link>
);

const MAX_COMMANDS = 5;

export function Action({
  causes,
  hint,
}: {
  readonly causes: IncidentParts['causes'];
  readonly hint: string | undefined;
}) {
  const { action, commands } = adviceOf(causes, hint);
  const isShown = commands.length > 0 && commands.length <= MAX_COMMANDS;
  return (
    <>
      <p class="action">{`${action}${isShown ? ':' : '.'}`}</p>
      {isShown && <code class="command">{commands.join('\n')}</code>}
    </>
  );
}

/** Details longer than this, such as a list of fifty instances, are collapsed. */
const MAX_DETAIL_LENGTH = 200;

/** Shown if the last reads have neither found one of these faults nor its end. */
export function EvidenceAge({ of }: { readonly of: readonly DatedFinding[] }) {
  const { atMs } = usePage();
  const old = of.find(({ oldEvidence }) => oldEvidence)?.oldEvidence;
  if (!old) return null;
  return (
    <p class="soft">
      {atMs - old.readAtMs >= 1000 && `Last read ${formatDuration(atMs - old.readAtMs)} ago. `}
      <Link to="monitoring">{atMs - old.readAtMs >= 1000 ? 'Later reads have' : 'The last read has'} failed.</Link>
    </p>
  );
}

/** The hint, and the messages of the monitored system. */
export const Details = ({ finding: { details = [] }, hint }: OfFinding & { readonly hint: string | undefined }) => (
  <>
    {hint && <p>{hint}.</p>}
    {details.map((line) =>
      line.length <= MAX_DETAIL_LENGTH ? (
        <p class="soft">{line}</p>
      ) : (
        <details class="soft">
          <summary>{line.slice(0, MAX_DETAIL_LENGTH / 2).replace(/ [^ ]*$/, '')} …</summary>
          {line}
        </details>
      ),
    )}
  </>
);

function FindingRow({ finding }: OfFinding) {
  const { facts, findings, states } = usePage();
  const { cause, sinceMs, text } = finding;
  const causing = cause && findings.find((other) => other.check === cause.check && other.thing === cause.thing);
  const hasAction = !causing && affectsState(finding) && needsAction({ ...finding, cause: finding });
  const hint = hasAction ? adviceOf([finding], finding.hint).hint : finding.hint;
  return (
    <li>
      <Mark look={states.ofFinding(finding)} />
      <div class="text">
        <Link to={urlOfThing(facts, finding)}>{text}</Link> <Since atMs={sinceMs} />
        <EvidenceAge of={[finding]} />
        <MutedUntil finding={finding} />
        {causing && causing.text !== text && (
          <p class="soft">
            Cause: <Link to={urlOfThing(facts, causing)}>{causing.text}</Link>
          </p>
        )}
        <Details finding={finding} hint={causing ? undefined : hint} />
        {hasAction && <Action causes={[finding]} hint={finding.hint} />}
      </div>
      <div class="actions">
        <RunbookLink of={finding} />
        <Accept findings={[finding]} />
        <AcceptRemoval findings={[finding]} />
        <EndAcceptance finding={finding} />
      </div>
    </li>
  );
}

/** One line for a fault that several checks report, such as a disk that is nearly full and full. */
function withoutRepetitions(findings: readonly DatedFinding[]): readonly DatedFinding[] {
  const shown = new Set(findings.flatMap(({ cause, key }) => (cause ? [key, findingKey(cause)] : key)));
  const isAllSilent = findings.some(({ silence }) => silence);
  const worst = findings
    .filter(({ check }) => !(isAllSilent && check === 'MemberSilent'))
    .filter(({ supersededBy: check, thing }) => !check || !shown.has(findingKey({ check, thing })));
  return [...Map.groupBy(worst, ({ text, thing }) => `${thing} ${text}`).values()].flatMap((same) => same.slice(0, 1));
}

const MAX_ROWS = 8;
const MAX_COLLAPSED_ROWS = 60;

/** One row for each finding. Those beyond the first few are collapsed. */
export function FindingRows({ findings: all }: { readonly findings: readonly DatedFinding[] }) {
  const findings = withoutRepetitions(all);
  const list = (from: number, count: number) => (
    <ul class="rows">
      {findings.slice(from, from + count).map((finding) => (
        <FindingRow finding={finding} />
      ))}
    </ul>
  );
  const omitted = findings.length - MAX_ROWS - MAX_COLLAPSED_ROWS;
  return (
    <>
      {list(0, MAX_ROWS)}
      {findings.length > MAX_ROWS && (
        <details class="more">
          <summary>{findings.length - MAX_ROWS} more</summary>
          {list(MAX_ROWS, MAX_COLLAPSED_ROWS)}
          {omitted > 0 && (
            <p class="empty">
              See <Link to="api/verdict">the JSON API</Link> for {omitted} more.
            </p>
          )}
        </details>
      )}
    </>
  );
}

/** A card with the findings that belong on a page. Nothing is rendered if there are none. */
export function Faults({
  of,
  title = 'Faults',
}: {
  readonly of: (finding: DatedFinding) => boolean;
  readonly title?: string;
}) {
  const findings = usePage().findings.filter(of);
  if (findings.length === 0) return null;
  return (
    <Card title={title} id="faults">
      <FindingRows findings={findings} />
    </Card>
  );
}

const MAX_NAMES = 24;

/** The effects of an incident. The same fault of several things takes one row. */
export function Effects({ findings }: { readonly findings: readonly DatedFinding[] }) {
  const { facts } = usePage();
  const groups = Map.groupBy(withoutRepetitions(findings), ({ check, key, plural, state }) =>
    plural === undefined ? key : `${check} ${state} ${plural}`,
  );
  const link = (finding: DatedFinding, text: string) => <Link to={urlOfThing(facts, finding)}>{text}</Link>;
  const rows = [...groups.values()].slice(0, MAX_COLLAPSED_ROWS).map((group) => {
    const [first] = group as [DatedFinding];
    const names = group.slice(0, MAX_NAMES).map((finding) => link(finding, titleOf(finding)));
    const rest = group.length > MAX_NAMES && `${group.length - MAX_NAMES} more`;
    return (
      <li>
        <Mark look={lookOf(first)} />
        <div class="text">
          {group.length === 1 ? link(first, first.text) : `${group.length} ${first.plural}`}
          {group.length > 1 && <p class="soft">{joined([...names, rest], ', ')}</p>}
          <EvidenceAge of={group} />
        </div>
        <Link class="soft" to={runbookUrl(first)} aria-label={`${first.check} runbook`}>
          Runbook
        </Link>
      </li>
    );
  });
  return (
    <ul class="rows">
      {rows}
      {groups.size > rows.length && <li class="soft">and {groups.size - rows.length} more</li>}
    </ul>
  );
}
