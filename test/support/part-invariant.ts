import { appendFileSync } from 'node:fs';
import type { DatedFinding } from '../../src/checks/framework/finding.ts';
import type { FactsView } from '../../src/engine/insight.ts';
import { listDrives } from '../../src/model/hardware/drives/drives.ts';
import { listHardware } from '../../src/model/redundancy/services/hardware.ts';
import type { Survey } from '../../src/model/redundancy/services/service.ts';
import { listSwitchServices } from '../../src/model/redundancy/services/switches.ts';
import { findingsOf, type Verdict } from '../../src/verdict/incidents/verdict.ts';
import type { ObservedCluster } from '../insights/targets.ts';
import { start, viewsOf } from '../verdict/assessing.ts';
import { temporaryFile } from './temporary.ts';

/** A server or switch whose parts can be made to fail. */
export interface Machine<Part> {
  readonly parts: readonly Part[];
  describe(part: Part): string;
  read(failed: readonly Part[]): Promise<ObservedCluster>;
}

function startWatching() {
  const stateFile = temporaryFile('state.json');
  const evaluator = start(stateFile);
  let nowMs = 0;
  return {
    read(observed: ObservedCluster) {
      nowMs += 60_000;
      return evaluator.update(viewsOf(observed), nowMs);
    },
    accept: ({ check, thing }: DatedFinding) =>
      appendFileSync(`${stateFile}.accepted`, `${JSON.stringify({ check, thing, untilMs: 1e13 })}\n`),
    close: () => evaluator.close(),
  };
}

const findIn = (verdict: Verdict, { text, thing }: DatedFinding) =>
  findingsOf(verdict).find((finding) => finding.thing === thing && finding.text === text);

interface PartFault<Part> {
  readonly part: Part;
  readonly observed: ObservedCluster;
  readonly cause: DatedFinding;
}

/**
 * Fails each part in turn, and then the next one of its kind too, with and without an acceptance of the first. Returns what
 * is wrong: each part must have one incident, with a text, an id and alert labels of its own, and must not hide the other.
 * Its fault must not change the number of fans or supplies.
 */
export async function listViolations<Part>(machine: Machine<Part>): Promise<readonly string[]> {
  const healthy = await machine.read([]);
  const { faults, violations } = await failEachPart(machine, healthy);
  for (const [index, first] of faults.entries()) {
    const others = [...faults.slice(index + 1), ...faults.slice(0, index)];
    const second = others.find(({ cause }) => areSiblings(cause, first.cause));
    if (!second) continue;
    const both = await machine.read([first.part, second.part]);
    for (const problem of await judgePair([healthy, first.observed, both], first.cause, second.cause))
      violations.push(`${machine.describe(first.part)}, then ${machine.describe(second.part)}: ${problem}`);
  }
  return violations;
}

/** A whole server stands for its parts, and so does a card for its ports. */
const areSiblings = (a: DatedFinding, b: DatedFinding): boolean =>
  a.check === b.check &&
  a.check !== 'BmcSystemUnhealthy' &&
  !a.thing.startsWith(`${b.thing}.`) &&
  !b.thing.startsWith(`${a.thing}.`);

function countParts(facts: FactsView): string {
  const survey = { facts, hasSeen: () => false, isConfigured: () => false } as unknown as Survey;
  const services = [...listHardware(survey), ...listSwitchServices(survey)];
  return services.map(({ of, units }) => `${units.length} ${of.component}`).join(', ');
}

async function failEachPart<Part>(machine: Machine<Part>, healthy: ObservedCluster) {
  const violations: string[] = [];
  const owners = new Map<string, string>();
  const faults: PartFault<Part>[] = [];
  const rackwatch = startWatching();
  for (const part of machine.parts) {
    const complain = (text: string) => violations.push(`${machine.describe(part)}: ${text}`);
    const { input: healthyInput, verdict: before } = rackwatch.read(healthy);
    if (before.incidents.length > 0) complain(`before its fault, "${before.sentence}"`);
    const observed = await machine.read([part]);
    const { input, verdict } = rackwatch.read(observed);
    if (verdict.incidents.length !== 1) complain(`${verdict.incidents.length} incidents, "${verdict.sentence}"`);
    const [count, healthyCount] = [countParts(input.facts), countParts(healthyInput.facts)];
    if (count !== healthyCount) complain(`${count} instead of ${healthyCount}`);
    const cause = verdict.incidents[0]?.cause;
    if (!cause) continue;
    const keys = [cause.text, cause.thing, `${cause.check} ${JSON.stringify(cause.labels)}`];
    for (const key of keys.filter((other) => owners.has(other))) complain(`has "${key}", like ${owners.get(key)}`);
    for (const key of keys) owners.set(key, machine.describe(part));
    const failing = listDrives(input.facts).filter((drive) => verdict.states.findingsOf(drive.thing).length > 0);
    if (failing.length > 1) complain(`${failing.length} drives are failing`);
    faults.push({ part, observed, cause });
  }
  await rackwatch.close();
  return { faults, violations };
}

async function judgePair(
  [healthy, withFirst, withBoth]: readonly [ObservedCluster, ObservedCluster, ObservedCluster],
  first: DatedFinding,
  second: DatedFinding,
): Promise<readonly string[]> {
  const rackwatch = startWatching();
  rackwatch.read(healthy);
  rackwatch.read(withFirst);
  const unaccepted = rackwatch.read(withBoth).verdict;
  rackwatch.read(withFirst);
  rackwatch.accept(first);
  const quiet = rackwatch.read(withFirst).verdict;
  const accepted = rackwatch.read(withBoth).verdict;
  await rackwatch.close();
  const problems: string[] = [];
  if (!findIn(unaccepted, first) || !findIn(unaccepted, second)) problems.push(`only "${unaccepted.sentence}"`);
  if (!findIn(quiet, first)?.acceptedUntilMs) problems.push(`not accepted: "${quiet.sentence}"`);
  const { acceptedUntilMs } = findIn(accepted, second) ?? { acceptedUntilMs: 0 };
  if (acceptedUntilMs !== undefined || accepted.state === 'ok') problems.push(`hidden behind "${accepted.sentence}"`);
  return problems;
}
