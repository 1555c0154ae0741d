import { readFileSync, rmSync, statSync, truncateSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { passTimeTo } from '../../../support/scenarios/simulated-time.ts';
import { listStateFolder } from '../../../verdict/watched-rack.ts';

// The modules of the demo build their inventory when they are imported.
vi.resetModules();
afterAll(() => void vi.resetModules());
(await import('../../../../src/demo/size.ts')).chooseRackSize({ members: 1 });
const { ScenarioRunner } = await import('../../../../src/demo/scenario-runner.ts');
const { watchDemo } = await import('../../../support/scenarios/watched-demo.ts');
const { denyReads } = await import('../../../verdict/files/denied-reads.ts');

afterEach(() => void vi.restoreAllMocks());

/** rackwatch has reported the fault of the scenario, and has stopped. */
async function stopDuring(scenario: string) {
  const demo = await watchDemo({
    only: ['lxd', 'node'],
    limits: { 'HostDiskReadOnly.for': '1m' },
    minAge: '20s',
    writesStateFile: true,
  });
  onTestFinished(() => demo.close());
  const stateFile = demo.app.config.expectations.state_file;
  const metrics: string[] = [];
  const pass = async (minutes: number) => {
    for (let minute = 0; minute < minutes; minute++) {
      await passTimeTo(Date.now() + 60_000);
      metrics.push(await demo.render());
    }
    return demo.app.evaluator.records.latest?.findings ?? [];
  };
  await pass(2);
  const runner = new ScenarioRunner(demo.state);
  runner.play(scenario);
  const [fault] = await pass(6);
  await demo.stop();
  const files = listStateFolder(stateFile)
    .filter(({ text }) => text)
    .map(({ name }) => join(dirname(stateFile), name));
  const claimsRepair = () =>
    metrics.flatMap((text) => text.match(/^.*"repaired".*$/gm) ?? []).some((line) => !line.includes('RackwatchState'));
  return { claimsRepair, demo, fault, files, pass, runner, stateFile };
}

const checksOf = (findings: readonly { readonly check: string }[]) => findings.map(({ check }) => check);

describe.each([
  ['disk-read-only', 'HostDiskReadOnly'],
  ['instance-down', 'InstanceDown'],
])('%s', (scenario, check) => {
  test.each([
    ['all files', 'EACCES', /./],
    ['the state file', 'EIO', /state$/],
    ['the last verdict', 'EMFILE', /\.verdict$/],
    ['the history and the events', 'EACCES', /\.history$|\.v1\.json$/],
  ])('outlasts a start at which reading %s fails with %s', async (_, code, pattern) => {
    const { claimsRepair, demo, fault, files, pass, runner } = await stopDuring(scenario);
    expect(fault?.check).toBe(check);
    const denied = files.filter((file) => pattern.test(file));
    const readAll = () => denied.map((file) => readFileSync(file, 'utf8'));
    const before = readAll();
    const allow = denyReads((file) => denied.includes(file), code);
    demo.start();
    await pass(6);
    await demo.restart();
    const meanwhile = await pass(2);
    expect(meanwhile.find((finding) => finding.check === 'RackwatchStateNotSaved')?.text).toContain(code);
    if (denied.length < files.length) expect(checksOf(meanwhile)).toContain(check);
    expect(readAll()).toEqual(before);

    allow();
    expect(await pass(2)).toMatchObject([{ key: fault?.key, state: fault?.state, sinceMs: fault?.sinceMs }]);
    await demo.restart();
    expect(await pass(2)).toMatchObject([{ key: fault?.key, sinceMs: fault?.sinceMs }]);
    const lines = demo.app.evaluator.records.entries({ fromMs: 0, toMs: Date.now() }, (line) => line.check === check);
    expect(lines.filter(({ toMs }) => toMs === undefined)).toHaveLength(1);
    expect(claimsRepair()).toBe(false);
    runner.reset();
    expect(await pass(3)).toEqual([]);
    expect(claimsRepair()).toBe(true);
  });

  test.each([
    ['all files are', /./],
    ['the state file is', /state$/],
  ])('is not called repaired if %s cut short, and the loss lasts until its files are deleted', async (_, pattern) => {
    const { claimsRepair, demo, files, pass, stateFile } = await stopDuring(scenario);
    const damaged = files.filter((file) => pattern.test(file));
    for (const file of damaged) truncateSync(file, statSync(file).size >> 1);
    demo.start();
    await pass(6);
    await demo.restart();
    const findings = await pass(2);
    if (damaged.length === 1) expect(checksOf(findings)).toContain(check);
    const { details = [] } = findings.find((finding) => finding.check === 'RackwatchStateLost') ?? {};
    expect(details).toContainEqual(expect.stringContaining(`${stateFile}.invalid-`));
    for (const file of details) rmSync(file);
    expect(checksOf(await pass(4))).not.toContain('RackwatchStateLost');
    expect(claimsRepair()).toBe(false);
  });
});
