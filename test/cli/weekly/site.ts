import { pino } from 'pino';
import { ReportSender } from '../../../src/cli/weekly/sender.ts';
import { loadConfig } from '../../../src/config/load.ts';
import { insights } from '../../../src/insights/index.ts';
import type { Digest } from '../../../src/report/digest.ts';
import { sources } from '../../../src/sources/index.ts';
import type { Evaluator } from '../../../src/verdict/evaluator.ts';
import { FileFailures } from '../../../src/verdict/store/stored-file.ts';
import { createFolder, unusedAddress } from '../configure/folder.ts';

export const digest: Digest = {
  sentence: 'Two outages, 15 minutes in all. Three things to do.',
  period: 'Week 52, 21 to 27 December',
  coverage: 'monitored for all 168 hours',
  todo: [
    { text: 'Replace the disk in bay 1 of langara', value: 'now', detail: 'osd.5, 24 unreadable sectors' },
    { text: 'Enlarge the root disk of infra/mail', value: 'by 9 Jan', detail: '8.6 of 10 GiB, full in 12 days' },
    { text: 'Start <!channel> [a](b)\r\n{{ .Status }}', value: '<i>', detail: '<img src=x>' },
  ],
  outages: [
    { text: 'langara was powered off', value: '14 min', detail: 'Tue 03:12 · registry, grafana and 17 more' },
    { text: 'games/games had no gateway', value: '45 s', detail: 'Sun 01:42 · minecraft' },
  ],
  figures: [{ text: 'Uptime of 63 instances', value: '99.95 %', detail: '' }],
};

export function longDigest(character: string): Digest {
  const text = character.repeat(5000);
  const lines = Array.from({ length: 300 }, () => ({ text, value: text, detail: text }));
  return { ...digest, sentence: text, todo: lines, outages: lines, figures: lines };
}

export const expectations = { state_file: 'state.json' };
export const withReport = (entry: object) => ({ ...entry, weekly_report: true });

/** The folder of a rackwatch that wants the report. Each `start` is a new process on the same files. */
export function createSite(alertmanager: string, cluster = 'rack1') {
  const links = { alertmanager, cluster, rackwatch: 'http://10.0.0.5:9947' };
  const notify = [withReport({ slack: { url_file: 'secrets/slack' } })];
  const { file, folder } = createFolder({
    listen: unusedAddress,
    links,
    notify,
    expectations,
    sources: { ceph: { managers: [alertmanager] } },
  });
  const start = (digestOf: () => Digest | undefined = () => digest) => {
    const warnings: string[] = [];
    const log = pino({ level: 'warn' }, { write: (line) => void warnings.push(line) });
    const status: Evaluator['weeklyReport'] = { failures: new FileFailures(log) };
    const app = { config: loadConfig(file, sources, insights), log, evaluator: { weeklyReport: status } };
    const sender = new ReportSender(app, digestOf);
    const sendAt = async (...times: readonly (string | number)[]) => {
      for (const time of times) await sender.sendIfDue(new Date(time).getTime());
    };
    return { app, status, warnings, sendAt };
  };
  return { file, folder, start };
}
