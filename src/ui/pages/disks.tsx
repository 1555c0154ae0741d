import type { ComponentChildren } from 'preact';
import type { DatedFinding } from '../../checks/framework/finding.ts';
import { capitalized, enumerate, plural } from '../../checks/framework/finding.ts';
import { nameWithBay } from '../../model/hardware/drives/drives.ts';
import { drivesNotVerified } from '../../model/hardware/drives/health.ts';
import { copiesWithout } from '../../model/redundancy/services/pools.ts';
import { formatCount, formatDuration, formatValue } from '../../usage/format.ts';
import { lookOf, worstLook } from '../../verdict/incidents/states/looks.ts';
import { Accept } from '../components/accept.tsx';
import { Card, Link, Mark, markedLine, NoneFound, Since, State } from '../components/basics.tsx';
import { Faults, RunbookLink } from '../components/findings.tsx';
import { Filter, Heading } from '../components/heading.tsx';
import { sparkline } from '../components/sparkline.tsx';
import { withCode } from '../components/with-code.tsx';
import type { Page, View } from '../context.ts';
import { useVisit } from '../context.ts';
import { containsAll, searchWords } from '../search-words.ts';
import type { DriveRow } from '../tables/drives.tsx';
import { DriveTable, driveRows, driveUrl, showModel, textOfDrive, usersOf } from '../tables/drives.tsx';

export function StorageTabs() {
  const { path } = useVisit();
  return (
    <div class="choice">
      <Link to="storage" aria-current={path === 'storage' ? 'true' : undefined}>
        Pools
      </Link>
      <Link to="disks" aria-current={path === 'disks' ? 'true' : undefined}>
        Disks
      </Link>
    </div>
  );
}

type Fact = readonly [title: string, value: ComponentChildren];

function mayStop({ result }: Page, { daemons }: DriveRow): Fact {
  const { osds, pools } = result.input.services;
  const running = daemons.filter((daemon) => osds.some(({ osd, works }) => works && daemon === `osd.${osd.id}`));
  const copies = copiesWithout(pools, running);
  const answer = copies ? (
    <State look="ok">
      yes, all data will still have {copies} {copies === 1 ? 'copy' : 'copies'}
    </State>
  ) : (
    <State look="unknown">check with ceph osd ok-to-stop</State>
  );
  return [`Stop ${running.join(', ')} now?`, running.length > 0 && answer];
}

function faultCard(page: Page, row: DriveRow) {
  const { device, findings, serial, sizeBytes, smart: { trend = [] } = {}, status } = row;
  const finding = findings.find(({ cause }) => !cause) ?? (findings[0] as DatedFinding);
  const isOnlyHot = status.word === 'too hot';
  const errors = trend.at(-1);
  const facts: readonly Fact[] = [
    ['Serial on the label', serial],
    ['Model', showModel(row)],
    ['Size', sizeBytes && formatValue('bytes', sizeBytes)],
    ['Device', device && status.word !== 'gone' && `/dev/${device}`],
    [
      'Total errors',
      errors && [
        trend.length > 1 && sparkline([{ values: Float32Array.from(trend), breaks: [] }]),
        formatCount(errors),
      ],
    ],
    mayStop(page, row),
  ];
  const knownFacts = facts.filter(([, value]) => value);
  return (
    <article class={`card incident ${status.look}`}>
      <div class="summary">
        <div class="text">
          <h2>
            {isOnlyHot ? 'Improve the cooling of' : 'Replace'} the disk {nameWithBay(row)}
            {row.member && ` of ${row.member}`}
          </h2>
          <p>
            <State look={status.look} /> <Since atMs={finding.sinceMs} /> · {finding.text}
          </p>
        </div>
        <div class="actions">
          <RunbookLink of={status.word === 'gone' ? { check: 'DriveFailing' } : finding} />
          <Accept findings={[finding]} />
        </div>
      </div>
      {knownFacts.length > 0 && (
        <dl class="more across">
          {knownFacts.map(([title, value]) => (
            <div>
              <dt>{title}</dt>
              <dd>{value}</dd>
            </div>
          ))}
        </dl>
      )}
    </article>
  );
}

/** No source knows how the bays are arranged, so they are in the order of their names. */
const bayCard = ([member, rows]: readonly [string, readonly DriveRow[]]) => (
  <Card title={member} aside={`${plural(rows.length, 'bay')} in use`}>
    <div class="bays">
      {rows.map((row) => (
        <Link to={driveUrl(row)} class={row.findings.length > 0 ? row.status.look : undefined}>
          <span class="soft">{row.bay}</span> {usersOf(row)[0] ?? row.name}
          {row.status.look !== 'ok' && <Mark look={row.status.look} />}
        </Link>
      ))}
    </div>
  </Card>
);

const MAX_CARDS = 6;

/** The system knows of such a failure before SMART does, and does not say which disk it is. */
const isOfArray = ({ check }: DatedFinding): boolean =>
  check === 'HostArrayDegraded' || check === 'HostZfsPoolUnhealthy';

function summarize(rows: readonly DriveRow[], { findings, nowMs }: Page) {
  const arrays = findings.filter(isOfArray);
  const count = (word: string) => rows.filter(({ status }) => status.word === word).length;
  const faults = ['gone', 'failing', 'worn', 'too hot']
    .filter(count)
    .map((word) => `${plural(count(word), 'disk')} ${count(word) === 1 ? 'is' : 'are'} ${word}`);
  const serverCount = new Set(rows.map(({ member }) => member)).size;
  const oldestMs = Math.min(...rows.flatMap(({ smart }) => smart?.atMs ?? []));
  return {
    look: worstLook([...arrays.map(lookOf), ...rows.map(({ status }) => status.look), rows[0] ? 'ok' : 'unknown']),
    title: enumerate(faults) || (arrays[0] ? capitalized(arrays[0].text) : 'Disks'),
    facts: [
      `${plural(rows.length, 'disk')}${serverCount > 1 ? ` in ${serverCount} servers` : ''}`,
      count('works') > 0 && `${count('works')} ${arrays[0] ? 'report no fault themselves' : 'without a fault'}`,
      count('not verified') > 0 && `${count('not verified')} not verified`,
      count('wear not verified') > 0 && `${count('wear not verified')} with unknown wear`,
      Number.isFinite(oldestMs) && `SMART data up to ${formatDuration(nowMs - oldestMs)} old`,
    ],
  };
}

export const disks: View = (page) => {
  const rows = driveRows(page);
  const matching = rows.filter((row) => containsAll(textOfDrive(row), searchWords(page)));
  const bays = [
    ...Map.groupBy(
      rows.filter(({ bay }) => bay),
      ({ member }) => member,
    ),
  ].filter(([name]) => matching.some(({ member }) => member === name));
  const unverified = drivesNotVerified(page.facts);
  const body = (
    <>
      <Heading {...summarize(rows, page)}>
        <Filter hint={page.app.config.sources['ceph'] ? 'Serial, model or OSD' : 'Serial or model'} />
        <StorageTabs />
      </Heading>
      <Faults title="Arrays and pools" of={isOfArray} />
      {matching
        .filter(({ findings }) => findings.length > 0)
        .slice(0, MAX_CARDS)
        .map((row) => faultCard(page, row))}
      {bays.length > 0 && bays.length <= MAX_CARDS && <div class="chassis-list">{bays.map(bayCard)}</div>}
      {rows.length === 0 && <NoneFound what="disks" />}
      <DriveTable rows={rows} />
      {unverified.length > 0 && (
        <Card title="Not verified">
          <ul class="rows">
            {unverified.map(({ reason, remedy, subject }) =>
              markedLine('unknown', `${capitalized(subject)}: ${reason}`, withCode(capitalized(remedy))),
            )}
          </ul>
        </Card>
      )}
    </>
  );
  return { title: 'Disks', section: 'storage', body };
};
