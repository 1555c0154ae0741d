import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { driveFaults } from '../../src/checks/hardware/drives.ts';
import { decodeDeviceHealth } from '../../src/protocols/ceph-monitor/answers/device-health.ts';
import { inputOf } from '../../test/checks/judging.ts';
import { labels } from './labels.ts';
import { convertSmartctl, type Sample } from './smartctl-text.ts';

/* Counts missed and false findings for a folder with outputs of `smartctl -x`. README.md has the method. */

function* readSamples(folder: string): Generator<Sample> {
  for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true })) {
    const path = join(entry.parentPath, entry.name);
    if (!entry.isFile() || /\.md$|\/\.git\//.test(path)) continue;
    const text = readFileSync(path, 'latin1');
    if (text.includes('=== START OF')) yield convertSmartctl(text);
  }
}

async function judge(sample: Sample) {
  const health = await decodeDeviceHealth(Buffer.from(JSON.stringify({ '20260101-000000': sample })));
  const facts = { staleReasons: [], drives: [{ id: 'A_1', member: 'a', ...health }] };
  const input = { ...inputOf({ ceph: [{ facts }] }), findings: [] };
  const faults = driveFaults.filter(({ check, name }) => check?.find({ ...input, check: name }).length);
  return {
    family: sample.model_family ?? sample.model_name,
    found: faults.map(({ name }) => name).join(' '),
    expected: labels.map(([, , expectsFinding]) => expectsFinding(sample)),
    lacksWear: health?.smart?.isSsd && health.smart.wearRatio === undefined,
  };
}

type Result = Awaited<ReturnType<typeof judge>>;

function printByFamily(title: string, drives: readonly Result[]): void {
  const groups = [...Map.groupBy(drives, ({ family }) => family)].sort(([, a], [, b]) => b.length - a.length);
  const counts = groups.map(([family, same]) => `${same.length} ${family}`);
  process.stdout.write(`${title}: ${drives.length} (${counts.join('; ')})\n`);
}

const [folder] = process.argv.slice(2);
if (!folder) throw new Error('usage: node tools/drive-fleet/main.ts FOLDER');
const results: Result[] = [];
for (const sample of readSamples(folder)) results.push(await judge(sample));
for (const [found, same] of Map.groupBy(results, (result) => result.found))
  process.stdout.write(`${found || 'no finding'}: ${same.length}\n`);
for (const [index, [title, checks]] of labels.entries()) {
  const faulty = results.filter(({ expected }) => expected[index] === true);
  const sound = results.filter(({ expected }) => expected[index] === false);
  const missed = faulty.filter(({ found }) => !checks.test(found));
  const wrong = sound.filter(({ found }) => checks.test(found));
  process.stdout.write(`${title}\n`);
  printByFamily(`  missed, of ${faulty.length}`, missed);
  printByFamily(`  false, of ${sound.length}`, wrong);
}
const withoutWear = results.filter(({ lacksWear }) => lacksWear);
printByFamily('SATA SSDs without a wear', withoutWear);
