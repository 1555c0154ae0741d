import { type DatedFinding, findingKey } from '../../checks/framework/finding.ts';
import { inWordsOf } from '../../report/words.ts';
import { type Acceptance, isFaultOf } from '../../verdict/silences/acceptances/acceptance.ts';
import { type Page, usePage } from '../context.ts';
import { urlOfThing } from '../urls.ts';
import { AcceptedUntil, EndAcceptances } from './accept.tsx';
import { Card, Link, Mark, Since } from './basics.tsx';
import { MAX_CARDS } from './incidents.tsx';

interface Row {
  readonly acceptance: Acceptance;
  /** Undefined while the fault is not active. */
  readonly finding: DatedFinding | undefined;
}

function listRows({ findings, verdict }: Page): readonly Row[] {
  const byThing = Map.groupBy(findings, ({ thing }) => thing);
  return (verdict.acceptances ?? []).map((acceptance) => ({
    acceptance,
    finding: byThing.get(acceptance.thing)?.find((one) => isFaultOf(acceptance, one)),
  }));
}

function AcceptanceRow({ acceptance, finding }: Row) {
  const page = usePage();
  const name = page.app.evaluator.nameOfFault(acceptance) ?? acceptance.thing;
  return (
    <li>
      <Mark look="accepted" />
      <div class="text">
        {finding ? (
          <>
            <Link to={urlOfThing(page.facts, finding)}>{finding.text}</Link> <Since atMs={finding.sinceMs} />
          </>
        ) : (
          <>
            {inWordsOf(page, name)} <span class="soft">({acceptance.check})</span>
          </>
        )}
        {!finding && <p>Not active now. You won't be notified if it returns.</p>}
        {finding && finding.acceptedUntilMs === undefined && <p>It has become worse, so you are notified again.</p>}
        <AcceptedUntil {...acceptance} />
      </div>
      <div class="actions">
        <EndAcceptances of={[acceptance]} />
      </div>
    </li>
  );
}

const MAX_OPEN_ROWS = 5;
const MAX_ROWS = 500;

function AcceptanceCard({ rows }: { readonly rows: readonly Row[] }) {
  if (rows.length === 0) return null;
  const list = (from: number, to: number) => (
    <ul class="rows">
      {rows.slice(from, to).map((row) => (
        <AcceptanceRow {...row} />
      ))}
    </ul>
  );
  return (
    <Card title="Accepted faults" id="acceptances">
      {list(0, MAX_OPEN_ROWS)}
      {rows.length > MAX_OPEN_ROWS && (
        <details class="more">
          <summary>{rows.length - MAX_OPEN_ROWS} more</summary>
          {list(MAX_OPEN_ROWS, MAX_ROWS)}
          {rows.length > MAX_ROWS && (
            <p class="empty">
              <code>rackwatch accept</code> lists the other {rows.length - MAX_ROWS}.
            </p>
          )}
        </details>
      )}
    </Card>
  );
}

/** Every acceptance in force, except those on the cards of accepted outages. */
export function Acceptances() {
  const page = usePage();
  const cards = page.verdict.acceptedOutages.slice(0, MAX_CARDS);
  const onCards = new Set(cards.flatMap(({ findings }) => findings.map(findingKey)));
  return <AcceptanceCard rows={listRows(page).filter(({ acceptance }) => !onCards.has(findingKey(acceptance)))} />;
}

/** For the page of an instance or a server, which already lists its active faults. */
export function DormantAcceptances({ thing }: { readonly thing: string }) {
  const rows = listRows(usePage()).filter(({ acceptance, finding }) => acceptance.thing === thing && !finding);
  return <AcceptanceCard rows={rows} />;
}
