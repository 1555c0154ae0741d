import { inWordsOf } from '../../report/words.ts';
import { EVERYTHING, LIMITS_OF_WORK, type WorkScope } from '../../verdict/silences/planned-work/work.ts';
import { usePage } from '../context.ts';
import { type Choice, MORNING, RevokeButton, UntilMenu } from './accept.tsx';
import { Mark, Time } from './basics.tsx';

const choices: readonly Choice[] = [
  ['1h', 'For an hour'],
  ['4h', 'For four hours'],
  MORNING,
  ['1d', 'For a day'],
  ['7d', 'For a week'],
];

export function PlanWork({ on: { name, thing } }: { readonly on: WorkScope }) {
  const page = usePage();
  const isAll = thing === EVERYTHING.thing;
  const command = ['--planned', isAll ? '--all' : thing, '--until', '2h'];
  return (
    <UntilMenu label="Plan work…" field="planned" ids={[thing]} choices={choices} commands={[command]}>
      <p>
        Starting now, {isAll ? 'all faults' : `faults on ${inWordsOf(page, name)}`} count as maintenance and don't
        notify you. You are still notified {!isAll && 'of outages elsewhere, and '}if anything is broken or stopped when
        the work ends.
      </p>
      <p class="soft">{LIMITS_OF_WORK}</p>
    </UntilMenu>
  );
}

/** @param of the announcements to show besides that for everything. By default, all. */
export function PlannedWork({ of }: { readonly of?: readonly WorkScope[] }) {
  const page = usePage();
  const things = of && [EVERYTHING, ...of].map(({ thing }) => thing);
  const all = page.verdict.plannedWork?.filter(({ thing }) => things?.includes(thing) ?? true) ?? [];
  if (all.length === 0) return null;
  return (
    <section class="card" id="planned-work" aria-label="Planned work">
      <ul class="rows">
        {all.map(({ name, thing, untilMs }, index) => (
          <li>
            <Mark look="maintenance" />
            <div class="text">
              <b>Planned work on {inWordsOf(page, name)}</b> until <Time atMs={untilMs} />
              {index === all.length - 1 && <p class="soft">{LIMITS_OF_WORK}</p>}
            </div>
            <div class="actions">
              <RevokeButton field="planned" ids={[thing]}>
                End now
              </RevokeButton>
            </div>
          </li>
        ))}
      </ul>
    </section>
  );
}
