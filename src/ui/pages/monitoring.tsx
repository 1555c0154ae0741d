import type { ComponentChildren } from 'preact';
import { capitalized, enumerate } from '../../checks/finding.ts';
import type { Look } from '../../verdict/states/looks.ts';
import { Card, markedLine } from '../components/basics.tsx';
import { Faults } from '../components/findings.tsx';
import { Heading } from '../components/heading.tsx';
import type { Page, View } from '../context.ts';
import { partNames } from '../looks.ts';
import { RedundancyTables } from '../tables/redundancy.tsx';
import { Targets } from '../tables/targets.tsx';

/** Something that rackwatch does not see, and how to change that. */
interface Gap {
  readonly subject: string;
  readonly remedy: string;
}

export function listGaps({ verdict }: Page): readonly Gap[] {
  const layers = verdict.layers.filter(({ coverage }) => coverage !== 'read');
  const unwatched = verdict.unwatched.map((part) => partNames[part]);
  return [
    ...layers.map(({ coverage, evidence, source, title }) => ({
      subject: `${capitalized(title)}, which is used by ${evidence}`,
      remedy:
        coverage === 'declared'
          ? 'It is listed in not_monitored.'
          : source
            ? `Configure sources.${source}.`
            : 'rackwatch cannot read it.',
    })),
    ...(unwatched.length === 0
      ? []
      : [{ subject: capitalized(enumerate(unwatched, 9)), remedy: 'No source is configured.' }]),
    ...verdict.notVerified.map(({ reason, remedy, subject }) => ({
      subject: capitalized(subject),
      // A remedy can start with a command, so it keeps its case.
      remedy: `${reason}. Fix: ${remedy}`,
    })),
  ];
}

/** When the targets were last read. Slow ones, such as switches, have their own ages on the page `monitoring`. */
export function lastReadMs({ atMs, result }: Page): number {
  const ages = result.views.flatMap(({ ageSeconds, up }) => (up && ageSeconds !== undefined ? ageSeconds : []));
  return ages.length === 0 ? atMs : atMs - 1000 * (ages.toSorted((a, b) => a - b)[ages.length >> 1] ?? 0);
}

const list = (look: Look, items: readonly (readonly [ComponentChildren, ComponentChildren?])[]) => (
  <ul class="rows compact">{items.map(([text, second]) => markedLine(look, text, second))}</ul>
);

export const monitoring: View = (page) => {
  const gaps = listGaps(page);
  const { verified } = page.verdict;
  const hasOwnClock = page.app.config.read_interval !== false;
  const body = (
    <>
      <Heading
        title="Monitoring"
        facts={[!hasOwnClock && 'Only scrapes update these pages, because read_interval is false.']}
      />
      <Faults of={({ part }) => part === 'watching'} />
      <div class="columns">
        <Card title="What was verified" id="verified">
          {verified.length === 0 ? (
            <p class="empty">Nothing could be verified.</p>
          ) : (
            list(
              'ok',
              verified.map((text) => [text]),
            )
          )}
        </Card>
        <Card title="What is not monitored" id="gaps">
          {gaps.length === 0 ? (
            <p class="empty">Every layer that the cluster is known to use has a source.</p>
          ) : (
            list(
              'unknown',
              gaps.map(({ remedy, subject }) => [subject, remedy]),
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
