// Records test/fixtures/node-exporter/smart/. ORIGIN.md there has the command.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { disabled, hardDisk, type MockDrive, nvme, outputsOf, sas, ssd, virtual } from './drives.ts';

const RECORDED_AT = 1_800_000_000;

const hosts: Readonly<Record<string, readonly MockDrive[]>> = {
  healthy: [
    hardDisk('/dev/sda', 'WS21AAAA'),
    hardDisk('/dev/sdb', 'WS21BBBB'),
    ssd('/dev/sdc', 'Samsung SSD 870 EVO 1TB', 'S6PTSSD1', [177, 'Wear_Leveling_Count', 96, 0, 71]),
    ssd('/dev/sdd', 'CT1000MX500SSD1', '2117SSD2', [202, 'Percent_Lifetime_Remain', 88, 1, 12], 1),
    sas('/dev/sde', 'scsi', 1),
    disabled('/dev/sdf', 'WS21OFF0'),
    virtual('/dev/sdg'),
    sas('/dev/bus/0', 'megaraid,0', 1),
    hardDisk('/dev/bus/0', 'WS21RAID', { type: 'sat+megaraid,1' }),
    nvme(0),
  ],
  faulty: [
    hardDisk('/dev/sda', 'WS21AAAA', { pending: 16 }),
    hardDisk('/dev/sdb', 'WS21BBBB', { hasPassed: false }),
    ssd('/dev/sdc', 'Samsung SSD 870 EVO 1TB', 'S6PTSSD1', [177, 'Wear_Leveling_Count', 4, 0, 2310]),
    sas('/dev/bus/0', 'megaraid,0', 1, 'FAILURE PREDICTION THRESHOLD EXCEEDED [asc=5d, ascq=0]'),
    hardDisk('/dev/bus/0', 'WS21RAID', { type: 'sat+megaraid,1' }),
    nvme(0, { critical_warning: 0x01, avail_spare: 3, media_errors: 24 }),
    nvme(1, { critical_warning: 0x02, temperature: 358 }),
    nvme(2, { critical_warning: 0x04, percent_used: 104 }),
    nvme(3, { critical_warning: 0x08 }),
  ],
  // The script ends at a USB bridge of a type that it does not know, so sdd is missing.
  asleep: [
    { disk: '/dev/sda', type: 'sat' },
    { disk: '/dev/sdb', type: 'sat' },
    hardDisk('/dev/sdc', 'WS21USB0', { type: 'usbjmicron' }),
    hardDisk('/dev/sdd', 'WS21LAST'),
  ],
};

const mocks = {
  date: `echo ${RECORDED_AT}`,
  smartctl: `disk=\${@: -1} type=\${@: -2:1}
case $1 in
  -V) echo 'smartctl 7.3 mock' ;;
  --scan-open) cat "$OUTPUTS/scan" ;;
  -n) [ -e "$OUTPUTS/\${disk##*/}.$type.info" ] || exit 2 ;;
  -i) cat "$OUTPUTS/\${disk##*/}.$type.info" ;;
  -A) cat "$OUTPUTS/\${disk##*/}.$type.attributes" ;;
esac`,
  nvme: `[[ $* == *--verbose ]] && form=.verbose
case $1 in
  version) echo 'nvme version 2.3' ;;
  list) cat "$OUTPUTS/list$form" ;;
  smart-log) [[ $* =~ /dev/([a-z0-9]+) ]] && cat "$OUTPUTS/\${BASH_REMATCH[1]}.log$form" ;;
esac`,
};

function writeFiles(files: Readonly<Record<string, string>>, header = ''): string {
  const folder = mkdtempSync(join(tmpdir(), 'smart-'));
  for (const [name, text] of Object.entries(files))
    writeFileSync(join(folder, name), `${header}${text}\n`, { mode: 0o755 });
  return folder;
}

/** Runs the script that the systemd unit of the collector names. */
function runCollector(root: string, name: string, env: NodeJS.ProcessEnv): Buffer {
  const unit = execFileSync('find', [root, '-name', `prometheus-node-exporter-${name}.service`], { encoding: 'utf8' });
  const [script = ''] = /\/usr\/share\/\S+/.exec(readFileSync(unit.trim(), 'utf8')) ?? [];
  return execFileSync(join(root, script), { env });
}

async function readPage(root: string, folder: string): Promise<string> {
  const exporter = spawn(join(root, 'usr/bin/prometheus-node-exporter'), [
    '--web.listen-address=127.0.0.1:9100',
    '--web.disable-exporter-metrics',
    '--collector.disable-defaults',
    '--collector.textfile',
    `--collector.textfile.directory=${folder}`,
  ]);
  for await (const line of createInterface(exporter.stderr)) if (line.includes('Listening on')) break;
  const page = await (await fetch('http://127.0.0.1:9100/metrics')).text();
  exporter.kill();
  await once(exporter, 'exit');
  return page
    .replaceAll(folder, '/var/lib/prometheus/node-exporter')
    .replaceAll(/^(# HELP|node_scrape_collector_duration).*\n/gm, '');
}

const [release, root] = process.argv.slice(2);
if (!release || !root || !process.env['RACKWATCH_ISOLATED'])
  throw new Error('usage: test/support/labs/isolate.sh node tools/smart-fixtures/main.ts debian12|debian13 ROOT');
const bin = writeFiles(mocks, '#!/bin/bash\n');
// The script calls smartctl by its path. The mount ends with the isolated run.
execFileSync('mount', ['--bind', join(bin, 'smartctl'), '/usr/sbin/smartctl']);
const target = new URL('../../test/fixtures/node-exporter/smart/', import.meta.url);
mkdirSync(target, { recursive: true });
for (const [host, drives] of Object.entries(hosts)) {
  const folder = writeFiles({});
  const env = {
    PATH: `${bin}:/usr/bin:/bin`,
    PYTHONPATH: join(root, 'usr/lib/python3/dist-packages'),
    OUTPUTS: writeFiles(outputsOf(drives)),
  };
  for (const name of drives.some((drive) => drive.nvme) ? ['smartmon', 'nvme'] : ['smartmon']) {
    writeFileSync(join(folder, `${name}.prom`), runCollector(root, name, env));
    utimesSync(join(folder, `${name}.prom`), RECORDED_AT, RECORDED_AT);
  }
  writeFileSync(new URL(`${release}-${host}.txt`, target), await readPage(root, folder));
}
