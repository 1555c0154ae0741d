import { expect, test } from 'vitest';
import { instances } from '../../../src/demo/rack.ts';
import { type Drill, play, type Reads, type Recording } from './drill.ts';
import { notifiedSeconds, OUTAGE_OFFSETS, outages } from './drills.ts';

/** These show the links, gateways and services that a server takes along, and are quick to read. */
export const FEW_SOURCES = ['lxd', 'ovn', 'bmc', 'switch', 'probes'];

const runningOn = (server: string): readonly string[] =>
  instances.filter(({ home, stopped }) => home === server && !stopped).map(({ key }) => key);

const listSentences = (verdicts: Recording['verdicts']): readonly string[] =>
  verdicts.map(({ second, sentence }) => `${second}: ${sentence}`);

const listAffected = ({ history }: Recording): readonly string[] => [
  ...new Set(
    history.flatMap(({ affected = [] }) => affected).flatMap(({ kind, names }) => (kind === 'instance' ? names : [])),
  ),
];

/** The loss has one line under the server's name, no connection to the server is blamed, and the cluster recovers. */
function expectOneIncident({ history, verdicts }: Recording, server: string, isMaintenance: boolean): void {
  const blaming = verdicts.filter(({ incidents }) =>
    incidents.some(({ cause }) => cause.member !== server && ['link', 'tunnel', 'port'].includes(cause.subject.kind)),
  );
  expect(listSentences(blaming)).toEqual([]);
  const cause = expect.stringMatching(`^${server} is (offline|powered off|evacuated and .*)$`);
  expect(history).toMatchObject([{ thing: `server.${server}`, cause, isMaintenance }]);
  expect(verdicts.at(-1)?.state).toBe('ok');
}

export async function expectMaintenance(server: string, drill: Drill, reads: Reads): Promise<void> {
  const recording = await play(drill, reads);
  const { history, notifiedSecond, verdicts } = recording;
  expect(listSentences(verdicts.filter(({ isMaintenance, state }) => state !== 'ok' && !isMaintenance))).toEqual([]);
  expectOneIncident(recording, server, true);
  expect([notifiedSecond, history[0]?.outages]).toEqual([undefined, undefined]);
  expect(runningOn(server)).toEqual(expect.arrayContaining([...listAffected(recording)]));
}

export async function expectOutage(server: string, drill: Drill, reads: Reads): Promise<void> {
  const recording = await play(drill, reads);
  expectOneIncident(recording, server, false);
  expect(listAffected(recording).toSorted()).toEqual(runningOn(server).toSorted());
  expect(recording.history[0]?.worstEffect).toMatch(new RegExp(`(^|; )${runningOn(server).length} instances are `));
  expect(recording.notifiedSecond).toBeLessThan(60);
}

export function testNotifications(
  offsets: readonly number[],
  names = Object.keys(outages) as readonly (keyof typeof outages)[],
): void {
  test.each(names.flatMap((name) => offsets.map((offset) => [name, offset] as const)))(
    'the outage notifies in time if %s, %d s after a read',
    async (name, offset) => {
      const { notifiedSecond } = await play(outages[name], { offset, sources: FEW_SOURCES });
      expect(notifiedSecond).toBeLessThanOrEqual(notifiedSeconds[name][OUTAGE_OFFSETS.indexOf(offset)] as number);
    },
  );
}
