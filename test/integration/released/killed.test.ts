import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeAll, describe, expect, test } from 'vitest';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { openEventFiles } from '../../../src/verdict/events/file.ts';
import { readState } from '../../../src/verdict/expectations/state-file.ts';
import { HistoryFile } from '../../../src/verdict/history/history-file.ts';
import { readSeenFaults } from '../../../src/verdict/silences/acceptances/seen-faults.ts';
import { LastVerdict } from '../../../src/verdict/store/last-verdict.ts';
import { StateLock } from '../../../src/verdict/store/state-lock.ts';
import { FileFailures } from '../../../src/verdict/store/stored-file.ts';
import { listFiles } from '../../cli/configure/folder.ts';
import { listFields, listLostFields } from '../../released/fields.ts';
import { CRASHED_INSTANCE, restartKilled, WITHOUT_ADDRESS } from '../../released/killed.ts';
import { copyState, LATEST_RELEASE, pathOf, read, releasesWith } from '../../released/releases.ts';
import { withoutAliases } from '../../released/stored-outages.ts';
import { finish, startSimulatedTime, stopSimulatedTime } from '../../support/scenarios/simulated-time.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const log = createLogger('silent');
const STATE = 'killed/state';

type Restart = Awaited<ReturnType<typeof restartKilled>>;

const findingsIn = ({ verdict }: Restart['responses']) => verdict.parts.flatMap(({ findings }) => findings);

describe.each(releasesWith(STATE))('the files of a killed process of %s', (release) => {
  const stored = (suffix = '') => JSON.parse(read(release, `${STATE}/state.json${suffix}`));

  test('the stops are read whole, with each reason', () => {
    const user = { log, isWriter: true, failures: new FileFailures(log) };
    const stops = openEventFiles(copyState(release, STATE), user).stops.read()?.stops;
    expect(stops).toMatchObject(stored('.archive/stops.v1.json').stops);
    expect(new Set(stops?.map(({ reason }) => reason))).toEqual(new Set(['itself', 'maintenance', 'pause']));
  });

  test('the things, recent faults and history are read whole', () => {
    const stateFile = copyState(release, STATE);
    const { sources, things } = stored();
    expect(readState(stateFile)).toMatchObject({ sources, things });
    expect(readSeenFaults(stateFile, stored('.seen').atMs)?.faults).toMatchObject(stored('.seen').faults);
    expect(new HistoryFile(log).read(stateFile)).toMatchObject(stored('.history'));
  });

  test('the findings, counts and outages are read whole', () => {
    // The alerts that had ended were only kept for the rules of that release, which send their closing messages.
    const { endedAlerts, outages, verdict, version, ...rest } = stored('.verdict');
    const parts = verdict.parts.map((part: { findings: Record<string, unknown>[] }) => ({
      ...part,
      findings: part.findings.map(({ isAbsent, isPending, lost, many, ...fields }) => ({
        ...fields,
        ...(isAbsent !== undefined && { isOutOfService: isAbsent }),
        ...(isPending !== undefined && { awaitsFirstRead: isPending }),
        ...(lost !== undefined && { possibleCauses: lost }),
        ...(many !== undefined && { plural: many }),
      })),
    }));
    expect(new LastVerdict(log).read(copyState(release, STATE), rest.atMs)).toMatchObject({
      ...rest,
      ...(outages && { outages: withoutAliases(outages) }),
      verdict: { ...verdict, parts },
    });
  });

  test('the lock only counts while its holder renews it', () => {
    const stateFile = copyState(release, STATE);
    const { uptime, version, ...holder } = stored('.lock');
    const lock = new StateLock(stateFile, { id: 'new', host: 'new', pid: 1, startedAtMs: holder.startedAtMs + 1 });
    lock.check();
    expect(lock.other).toBeUndefined();
    writeFileSync(`${stateFile}.lock`, JSON.stringify({ version, ...holder, uptime: uptime + 60 }));
    lock.check();
    expect(lock.other).toMatchObject(holder);
  });

  describe('after an upgrade', () => {
    const released: Restart['responses'] = JSON.parse(read(release, 'killed/responses.json'));
    let current: Restart;

    beforeAll(async () => {
      startSimulatedTime();
      current = await restartKilled(root, pathOf(release, STATE), finish).finally(stopSimulatedTime);
    });

    const readCurrent = (suffix = '') => JSON.parse(readFileSync(join(current.folder, `state.json${suffix}`), 'utf8'));

    test('the new process takes over the folder, and rejects no file', () => {
      expect(listFiles(current.folder).filter((file) => /unreadable|\.(lock|taken)$/.test(file))).toEqual([]);
    });

    test.each(['InstanceEndedByItself', 'HostDiskReadOnly', 'HostArrayDegraded'])('%s continues', (check) => {
      const select = (responses: Restart['responses']) =>
        findingsIn(responses)
          .filter((finding) => finding.check === check)
          .map(({ acceptedUntilMs, lastReadAtMs, sinceMs, state, thing }) => ({
            acceptedUntilMs,
            lastReadAtMs,
            sinceMs,
            state,
            thing,
          }));
      expect(select(released)[0]?.sinceMs).toBeLessThan(stored('.verdict').atMs);
      expect(select(current.responses)).toEqual(select(released));
    });

    test('planned work and outages continue', () => {
      expect(current.responses.verdict.plannedWork ?? []).toMatchObject(released.verdict.plannedWork ?? []);
      for (const { id, isCritical, sinceMs } of stored('.verdict').outages?.list ?? [])
        expect(readCurrent('.verdict').outages.list).toContainEqual(
          expect.objectContaining({ id, isCritical, sinceMs }),
        );
    });

    test('the stops are kept, and preflight reports the crash', () => {
      const file = '.archive/stops.v1.json';
      expect(readCurrent(file)).toMatchObject(stored(file));
      expect(released.preflight.unrequestedStops).toContain(`instance.${CRASHED_INSTANCE.replace('/', '.')}`);
      expect(current.responses.preflight.unrequestedStops).toEqual(released.preflight.unrequestedStops);
    });

    test.each(['waived_address', 'writable_disk', 'answered_port'])('things of the kind %s are kept', (kind) => {
      const things = stored().things.filter((thing: { kind: string }) => thing.kind === kind);
      expect(things).not.toHaveLength(0);
      expect(readCurrent().things).toEqual(expect.arrayContaining(things));
    });

    test.each(WITHOUT_ADDRESS)('the lost address of %s is accepted', (key) => {
      expect(readCurrent().things).toContainEqual(
        expect.objectContaining({ kind: 'waived_address', name: expect.stringContaining(key) }),
      );
      expect(findingsIn(current.responses).filter(({ thing }) => thing.includes(key.replace('/', '.')))).toEqual([]);
    });

    if (release !== LATEST_RELEASE) return;

    test('the responses have all released fields with their types', () => {
      expect(listLostFields('killed', listFields(current.responses))).toEqual([]);
    });
  });
});
