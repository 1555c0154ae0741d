import { copyFileSync, existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { startDemoRack } from '../../src/demo/index.ts';
import { main } from '../cli/program.ts';
import { temporaryFolder } from '../support/temporary.ts';
import { listFields, listLostFields } from './fields.ts';
import { INTERFACE, LATEST_RELEASE, linesOf, pathOf, read, releasesWith } from './releases.ts';
import { REMOVED_SOURCES, type Restart, restart, watchHealthy } from './situations.ts';
import { isAnnounced } from './upgrade-steps.ts';

const build = { main, startDemoRack };

interface Thing {
  readonly source: string;
  readonly target: string;
  readonly kind: string;
  readonly name: string;
  readonly sinceMs: number;
  readonly missingSinceMs?: number;
}

interface Verdict {
  readonly parts: readonly { readonly findings: readonly Readonly<Record<string, unknown>>[] }[];
}

const readJson = (file: string) => JSON.parse(readFileSync(file, 'utf8'));

/** Times of each thing of a state file. Things that are not recognised are missing or have a new start. */
function thingsIn(file: string): Record<string, Pick<Thing, 'sinceMs'>> {
  const entries = (readJson(file).things as readonly Thing[]).map(({ kind, name, source, target, ...thing }) => {
    // Old names of virtual addresses contain their interface, which is not part of their identity.
    let id = kind === 'vrrp_address' ? name.replace(/%.*/, '') : name;
    // Each demo has its sockets in a new folder, and its members on new ports.
    if (kind === 'answered_socket') id = basename(name);
    if (kind === 'answered_address') id = new URL(name).hostname;
    return [[source, target, kind, id].join(' '), { sinceMs: thing.sinceMs, missingSinceMs: thing.missingSinceMs }];
  });
  return Object.fromEntries(entries);
}

/** Findings of the recordings that have another id today. */
const renamed: Readonly<Record<string, string>> = {
  'BmcSensorCritical sensors.orilla': 'BmcSensorCritical sensor.orilla.CPU1 Temp.1',
};

/** Up to 0.9.0, a source that was removed from the configuration was a fault. */
const isOfRemovedSource = (key: string): boolean => REMOVED_SOURCES.some((name) => key.endsWith(`.source.${name}`));

/** The fields of each finding that come from stored files. */
function storedFieldsIn(verdict: unknown): Record<string, object> {
  const findings = (verdict as Verdict).parts
    .flatMap((part) => part.findings)
    // No situation causes this note. The CPU counters jump from one demo to the next, depending on the time of day.
    .filter(({ check }) => check !== 'HostCpuSaturated')
    .filter(({ thing }) => !isOfRemovedSource(String(thing)));
  return Object.fromEntries(
    findings.map(({ acceptedUntilMs, check, sinceMs, thing }) => [
      renamed[`${check} ${thing}`] ?? `${check} ${thing}`,
      { sinceMs, acceptedUntilMs },
    ]),
  );
}

type StoredFault = Readonly<Record<string, unknown>>;

const listsOfFaults = [
  ['state.json.history', 'entries'],
  ['state.json.seen', 'faults'],
] as const;

const summarizeFault = ({ check, endedMs, fromMs, thing, toMs }: StoredFault) => ({
  key: renamed[`${check} ${thing}`] ?? `${check} ${thing}`,
  fromMs,
  hasEnded: (toMs ?? endedMs) !== undefined,
});

export function testUpgrades(isSelected: (release: string) => boolean): void {
  test.each(releasesWith('state.json').filter(isSelected))(
    'the things of the state file of %s are recognised',
    expectKnownThings,
  );
  describe.each(releasesWith('state').filter(isSelected))('after an upgrade from %s during faults', testDuringFaults);
}

async function expectKnownThings(release: string): Promise<void> {
  const folder = temporaryFolder();
  copyFileSync(pathOf(release, 'state.json'), join(folder, 'state.json'));
  await watchHealthy(build, folder);
  const released = thingsIn(pathOf(release, 'state.json'));
  expect(Object.keys(released).length).toBeGreaterThan(100);
  expect(thingsIn(join(folder, 'state.json'))).toMatchObject(released);
}

function testDuringFaults(release: string): void {
  let current: Restart;

  beforeAll(async () => {
    current = await restart(build, pathOf(release, 'state'));
  });

  const releasedFile = (file: string): string => pathOf(release, `state/${file}`);
  const currentFile = (file: string): string => join(current.stateFolder, file);

  test.each(['verdict', 'verdict-of-bmcs'])('findings keep their start and their acceptance: %s', (name) => {
    const released = storedFieldsIn(JSON.parse(read(release, `json/${name}.json`)));
    expect(Object.values(released)).toContainEqual({
      sinceMs: expect.any(Number),
      acceptedUntilMs: expect.any(Number),
    });
    expect(storedFieldsIn(current.json[name])).toMatchObject(released);
  });

  test('things keep their times, and those of removed sources are forgotten', () => {
    const isRemoved = (id: string) => id.split(' ').some((word) => REMOVED_SOURCES.includes(word));
    const released = Object.entries(thingsIn(releasedFile('state.json')));
    const things = thingsIn(currentFile('state.json'));
    expect(released.some(([id]) => isRemoved(id))).toBe(true);
    expect(Object.keys(things).filter(isRemoved)).toEqual([]);
    expect(things).toMatchObject(Object.fromEntries(released.filter(([id]) => !isRemoved(id))));
    expect(thingsIn(currentFile('state.json.part-bmc'))).toMatchObject(thingsIn(releasedFile('state.json.part-bmc')));
  });

  test.each(listsOfFaults.filter(([file]) => existsSync(releasedFile(file))))(
    'lasting faults in %s continue, and those that have ended are kept',
    (file, list) => {
      const faultsIn = (path: string) => (readJson(path)[list] as readonly StoredFault[]).map(summarizeFault);
      const released = faultsIn(releasedFile(file)).filter(({ key }) => !isOfRemovedSource(key));
      expect(new Set(released.map(({ hasEnded }) => hasEnded))).toEqual(new Set([true, false]));
      // Up to 0.7.0, an acceptance ended the history entry of a fault that was still there.
      const findings = Object.entries(storedFieldsIn(current.json['verdict']));
      const accepted = findings.filter(([, fields]) => Reflect.get(fields, 'acceptedUntilMs')).map(([key]) => key);
      const isStillThere = (key: string) => file.endsWith('.history') && accepted.includes(key);
      const expected = released.map((fault) => (isStillThere(fault.key) ? { ...fault, hasEnded: false } : fault));
      expect(faultsIn(currentFile(file))).toEqual(expect.arrayContaining(expected));
    },
  );

  if (release !== LATEST_RELEASE) return;

  test('the responses have all released fields with their types', () => {
    expect(listLostFields('situations', listFields(current.json))).toEqual([]);
  });

  test('routes have the released status and media type', () => {
    const changed = linesOf(INTERFACE, 'routes.txt').filter((line) => !current.routes.includes(line));
    expect(changed.filter((line) => !isAnnounced(line.replace(/.* /, '')))).toEqual([]);
  });
}
