import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Journal } from '../../src/archive/journal.ts';
import { createLogger } from '../../src/telemetry/logger.ts';
import { HistoryFile } from '../../src/verdict/history/history-file.ts';
import { readAcceptances } from '../../src/verdict/silences/acceptances/files.ts';
import { LastVerdict } from '../../src/verdict/store/last-verdict.ts';
import { temporaryFile } from '../support/temporary.ts';

const log = createLogger('silent');
const AT_MS = Date.UTC(2026, 11, 21);

/** What the files contain after a failure of this Ceph collector. */
function storedWith(collector: string) {
  const id = { check: 'RackwatchCollectorFailing', thing: `collector.ceph.cluster.${collector}` };
  const name = `ceph cluster ${collector}`;
  const summary = { state: 'degraded', sinceMs: AT_MS };
  const finding = {
    ...id,
    ...summary,
    key: `${id.check} ${id.thing}`,
    subject: { kind: 'collector', keys: ['ceph', 'cluster', collector], id: id.thing },
    part: 'watching',
    name,
    text: 'Ceph: a collector failed',
    labels: { source: 'ceph', target: 'cluster', collector },
  };
  const entry = { ...id, untilMs: AT_MS };
  const incident = { ...id, cause: finding.text, state: 'degraded', isMaintenance: false, size: 1, fromMs: AT_MS };
  const parts = [{ ...summary, part: 'watching', findings: [finding] }];
  return {
    entry,
    incident,
    scope: { ...entry, unread: [name] },
    history: { atMs: AT_MS, entries: [incident], spans: {} },
    verdict: { atMs: AT_MS, verdict: { ...summary, parts }, unread: [id.thing] },
  };
}

test('the Ceph collector that was stored as truths opens as monitor-data', () => {
  const [old, current] = [storedWith('truths'), storedWith('monitor-data')];
  const stateFile = temporaryFile('state');
  const files = { verdict: old.verdict, history: old.history, accepted: old.entry, 'accepted-scope': old.scope };
  for (const [suffix, content] of Object.entries(files))
    writeFileSync(`${stateFile}.${suffix}`, `${JSON.stringify(content)}\n`);
  const journal = new Journal(stateFile, () => undefined);
  journal.append('incidents', AT_MS, () => [old.incident]);

  expect(new LastVerdict(log).read(stateFile, AT_MS)).toMatchObject(current.verdict);
  expect(new HistoryFile(log).read(stateFile)).toEqual(current.history);
  expect([...readAcceptances(stateFile).values()]).toEqual([current.scope]);
  expect(journal.read('incidents', AT_MS)).toEqual([current.incident]);
});
