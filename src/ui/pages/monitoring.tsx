import type { ComponentChildren } from 'preact';
import { capitalized } from '../../checks/framework/finding.ts';
import type { Verified } from '../../model/watching/verified.ts';
import { isFine, type Look, lookOf } from '../../verdict/incidents/states/looks.ts';
import { Card, markedLine } from '../components/basics.tsx';
import { Faults } from '../components/findings.tsx';
import { Heading } from '../components/heading.tsx';
import { withCode } from '../components/with-code.tsx';
import type { Page, View } from '../context.ts';
import { RedundancyTables } from '../tables/redundancy.tsx';
import { Targets } from '../tables/targets.tsx';

/** Something that rackwatch does not see, and how to change that. */
interface Gap {
  readonly subject: string;
  readonly reason?: string;
  readonly remedy: string;
  readonly alerts?: readonly string[];
}

export function listGaps({ verdict }: Page): readonly Gap[] {
  const layers = verdict.layers.filter(({ coverage }) => coverage !== 'read');
  return [
    ...layers.map(({ coverage, evidence, source, title }) => ({
      subject: `${capitalized(title)}, which is used by ${evidence}`,
      remedy:
        coverage === 'declared'
          ? 'You have listed it in not_monitored.'
          : source
            ? `Fix: configure \`sources.${source}\``
            : 'rackwatch cannot monitor it.',
    })),
    ...verdict.notVerified.map(({ alerts, reason, remedy, subject }) => ({
      subject: capitalized(subject),
      // A reason can start with a name, so it keeps its case.
      reason,
      remedy: `Fix: ${remedy}`,
      alerts,
    })),
  ];
}

const list = (items: readonly (readonly [Look, ComponentChildren, ComponentChildren?])[]) => (
  <ul class="rows compact">{items.map((item) => markedLine(...item))}</ul>
);

function lookOfVerified({ verdict }: Page, { isComplete, part }: Verified): Look {
  if (isComplete) return 'ok';
  const look = lookOf(verdict.parts.find((one) => one.part === part) ?? verdict);
  return isFine(look) ? 'info' : look;
}

export const monitoring: View = (page) => {
  const gaps = listGaps(page);
  const { verified } = page.verdict;
  const hasOwnClock = page.app.config.read_interval !== false;
  const body = (
    <>
      <Heading
        title="Monitoring"
        facts={[!hasOwnClock && 'The web UI only updates when rackwatch is scraped, because read_interval is false.']}
      />
      <Faults of={({ part }) => part === 'watching'} />
      <div class="columns">
        <Card title="What was verified" id="verified">
          {verified.length === 0 ? (
            <p class="empty">Nothing could be verified. Check the targets below for errors.</p>
          ) : (
            list(verified.map((one) => [lookOfVerified(page, one), one.text]))
          )}
        </Card>
        <Card title="What is not monitored" id="gaps">
          {gaps.length === 0 ? (
            <p class="empty">No known gaps in monitoring.</p>
          ) : (
            list(
              gaps.map(({ alerts, reason, remedy, subject }) => [
                'unknown',
                <span title={alerts?.join(', ')}>{withCode(subject)}</span>,
                [reason && ['Reason: ', withCode(reason), <br />], withCode(remedy)],
              ]),
            )
          )}
        </Card>
      </div>
      <Targets views={page.app.views()} />
      <RedundancyTables />
    </>
  );
  return { title: 'Monitoring', body };
};
