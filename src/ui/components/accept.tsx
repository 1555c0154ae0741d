import {
  type DatedFinding,
  enumerate,
  type FindingId,
  findingKey,
  mutedUntilOf,
  titleOf,
} from '../../checks/framework/finding.ts';
import { optionsOf, removalOf } from '../../verdict/expectations/removal.ts';
import { isWorseThanCause } from '../../verdict/findings/relate-findings.ts';
import { isOutageIncident } from '../../verdict/incidents/incidents.ts';
import type { Acceptance } from '../../verdict/silences/acceptances/acceptance.ts';
import { acceptWith } from '../../verdict/silences/acceptances/command.ts';
import { type End, MAX_DAYS_UNTIL_END } from '../../verdict/silences/acceptances/until.ts';
import { type Page, usePage } from '../context.ts';
import { relativeTo } from '../urls.ts';
import { type Children, Time } from './basics.tsx';

interface Subjects {
  readonly field: 'finding' | 'planned';
  readonly ids: readonly string[];
  readonly endsAfterRecovery?: boolean;
}

/** Nothing is rendered unless the configuration allows buttons. */
function Form({ children, endsAfterRecovery, field, ids }: Subjects & Children) {
  const page = usePage();
  if (page.acceptToken === undefined) return null;
  return (
    <form method="post" action={relativeTo(page, 'accept')}>
      <input type="hidden" name="token" value={page.acceptToken} />
      {ids.map((id) => (
        <input type="hidden" name={field} value={id} />
      ))}
      {endsAfterRecovery && <input type="hidden" name="ends_after_recovery" value="true" />}
      {children}
    </form>
  );
}

export const RevokeButton = ({ children, ...subjects }: Subjects & Children) => (
  <Form {...subjects}>
    <button type="submit" class="button" name="revoke" value="">
      {children}
    </button>
  </Form>
);

export type Choice = readonly [until: string, label: string];

/** The script converts the time from the viewer's zone. */
export const MORNING: Choice = ['08:00', 'Until morning (08:00)'];

interface MenuProps extends Subjects, Children {
  readonly label: string;
  readonly choices: readonly Choice[];
  /** The arguments of each `rackwatch accept` that does the same. */
  readonly commands: readonly (readonly string[])[];
}

/** Only root and the service can read its configuration. */
const commandOf = ({ configFile }: Page['app'], words: readonly string[]): string =>
  `${configFile?.startsWith('/etc/') ? 'sudo ' : ''}${acceptWith(configFile, words)}`;

/** A button for each end, or the commands if the configuration allows no buttons. */
export function UntilMenu({ children, choices, commands, label, ...subjects }: MenuProps) {
  const { acceptToken, app } = usePage();
  return (
    <details class="menu accept">
      <summary class="button">{label}</summary>
      <div class="popup">
        {children}
        <Form {...subjects}>
          {choices.map(([until, text]) => (
            <button type="submit" class="button" name="until" value={until}>
              {text}
            </button>
          ))}
        </Form>
        {acceptToken === undefined && (
          <>
            <code class="command">{commands.map((words) => commandOf(app, words)).join('\n')}</code>
            <p class="soft">
              To get buttons in this menu, enable <code>accept_by_http</code> and set up a login.
            </p>
          </>
        )}
      </div>
    </details>
  );
}

const choices: readonly Choice[] = [
  ['1h', 'For an hour'],
  MORNING,
  ['7d', 'For a week'],
  ['end', `Until it ends (up to ${MAX_DAYS_UNTIL_END} days)`],
];

/** The keys have to fit into the body of one request. */
const MAX_FINDINGS = 100;

function isOfOutage({ verdict }: Page, findings: readonly DatedFinding[]): boolean {
  const causes = new Set(verdict.groups.filter(isOutageIncident).flatMap((group) => group.causes));
  return findings.some((finding) => finding.state === 'broken' || finding.silence || causes.has(finding));
}

/** Accepts the faults of a card or a row. An effect that is worse than its cause needs an acceptance of its own. */
export function Accept({ findings }: { readonly findings: readonly DatedFinding[] }) {
  const page = usePage();
  const open = findings.filter((one) => mutedUntilOf(one) === undefined && !one.awaitsFirstRead && !one.isUnconfirmed);
  const byKey = new Map(open.map((finding) => [finding.key, finding]));
  const needsOwn = (finding: DatedFinding) => {
    const cause = finding.cause && byKey.get(findingKey(finding.cause));
    return !cause || isWorseThanCause(finding, cause);
  };
  const own = open.filter(needsOwn).slice(0, MAX_FINDINGS);
  if (own.length === 0) return null;
  const commands = own.map(({ check, thing }) => [check, thing, '--until', '8h']);
  const endsAfterRecovery = isOfOutage(page, own);
  const subjects = { field: 'finding', ids: own.map(({ key }) => key), endsAfterRecovery } as const;
  return (
    <UntilMenu label="Accept…" {...subjects} choices={choices} commands={commands}>
      <p>
        An accepted fault stays visible, but no longer notifies you or affects the overall state.
        {endsAfterRecovery && page.acceptToken !== undefined && ` ${AFTER_RECOVERY}`}
      </p>
    </UntilMenu>
  );
}

const AFTER_RECOVERY = 'The acceptance ends early once the outage has been over for an hour.';

/** Forgets the missing things among these faults. The menu lists them, because no button undoes this. */
export function AcceptRemoval({ findings }: { readonly findings: readonly DatedFinding[] }) {
  const { acceptToken, app } = usePage();
  const removalOfFault = (finding: DatedFinding) => removalOf(finding, app.config.expectations);
  const missing = findings.filter((one) => !one.isUnconfirmed && removalOfFault(one)).slice(0, MAX_FINDINGS);
  if (missing.length === 0) return null;
  const commands = missing.flatMap((one) => removalOfFault(one) ?? []).map((one) => commandOf(app, optionsOf(one)));
  return (
    <details class="menu accept">
      <summary class="button">Removed on purpose…</summary>
      <div class="popup">
        <p>
          {acceptToken === undefined ? 'After this command, rackwatch' : 'rackwatch then'} no longer expects{' '}
          {enumerate([...new Set(missing.map(titleOf))])}. Whatever returns is monitored again.
        </p>
        <Form field="finding" ids={missing.map(({ key }) => key)}>
          <button type="submit" class="button" name="removed" value="">
            {missing.length === 1 ? 'Forget it' : `Forget all ${missing.length}`}
          </button>
        </Form>
        {acceptToken === undefined && <code class="command">{commands.join('\n')}</code>}
      </div>
    </details>
  );
}

/** One button for these acceptances, or their commands if the configuration allows no buttons. */
export function EndAcceptances({ of }: { readonly of: readonly FindingId[] }) {
  const { acceptToken, app } = usePage();
  const some = of.slice(0, MAX_FINDINGS);
  if (some.length === 0) return null;
  if (acceptToken !== undefined)
    return (
      <RevokeButton field="finding" ids={some.map(findingKey)}>
        End acceptance
      </RevokeButton>
    );
  const commands = some.map(({ check, thing }) => commandOf(app, [check, thing, '--revoke']));
  return (
    <details class="menu accept">
      <summary class="button">End acceptance…</summary>
      <div class="popup">
        <code class="command">{commands.join('\n')}</code>
      </div>
    </details>
  );
}

/** Ends the acceptance of a fault, and of the effects that were accepted with it. */
export function EndAcceptance({ finding }: { readonly finding: DatedFinding }) {
  const { findings } = usePage();
  if (finding.acceptedUntilMs === undefined) return null;
  const together = findings.filter(({ acceptedUntilMs }) => acceptedUntilMs === finding.acceptedUntilMs);
  const explains = (cause: DatedFinding, effect: DatedFinding) =>
    effect.cause && findingKey(effect.cause) === cause.key;
  if (together.some((cause) => explains(cause, finding))) return null;
  const effects = together.filter((effect) => explains(finding, effect) && isWorseThanCause(effect, finding));
  return <EndAcceptances of={[finding, ...effects]} />;
}

const until = ({ endsWithFault, untilMs }: End) => [
  endsWithFault && 'it ends, at most until ',
  <Time atMs={untilMs} />,
];

export const AcceptedUntil = (end: End & Pick<Acceptance, 'endsAfterRecovery' | 'by'>) => (
  <p class="soft">
    Accepted {end.by && `by ${end.by} `}until {until(end.endsAfterRecovery ? { untilMs: end.untilMs } : end)}
    {end.endsAfterRecovery && `. ${AFTER_RECOVERY}`}
  </p>
);

/** Why a finding notifies nobody. */
export function MutedUntil({ finding }: { readonly finding: DatedFinding }) {
  const { acceptedUntilMs, isAcceptedUntilEnd, work } = finding;
  if (acceptedUntilMs !== undefined)
    return <AcceptedUntil untilMs={acceptedUntilMs} endsWithFault={isAcceptedUntilEnd} />;
  return work ? <p class="soft">Planned work until {until(work)}</p> : null;
}
