import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { play, type ScenarioRun } from '../../../../src/demo/scenario.ts';
import { findScenario, scenarios } from '../../../../src/demo/scenarios/index.ts';
import { describeLab, until } from '../../../support/labs/lab.ts';
import { slowdown } from '../../../support/labs/slowdown.ts';
import { isMonitoringFault, type MonitoringFault, type Proof, proofs } from './faults.ts';
import { startWatchedStack, type WatchedStack } from './watched-stack.ts';

/** Faults end after half an hour of simulated time, which is two minutes of the test. Some values are read once a minute. */
const SPEED = 15 / slowdown;
const MAX_WAIT_MS = 120_000;

/**
 * Faults that do not hide each other begin together. Faults of a member, a quorum or everything come later.
 */
const laterScenes = [
  ['member-dies', 'route-missing', 'member-blocked'],
  ['healed-alive', 'northd-stuck', 'bmc-silent', 'bgp-gone', 'switch-silent', 'dns-lost'],
  ['evacuated-member-dies', 'filesystem-down', 'copies-lost', 'instance-ends'],
  ['two-in-maintenance', 'quorum-lost', 'raft-lost', 'transit-lost'],
  [
    'all-dark',
    'bad-configuration',
    'insight-throws',
    'series-repeated',
    'series-flood',
    'process-suffers',
    'rule-fails',
    'mesh-split',
    'way-out-dead',
  ],
  [
    'agent-gone',
    'anycast-stranger',
    'scrapes-fail',
    'clients-paused',
    'cable-swapped',
    'zone-old',
    'host-suffers',
    'prometheus-misconfigured',
    'alertmanager-stops',
  ],
  ['replica-stops'],
  ['rackwatch-stops'],
];
const usedFaults = new Set(proofs.map(({ fault }) => fault));
const firstScene = scenarios
  .map(({ name }) => name)
  .filter((name) => usedFaults.has(name) && !laterScenes.flat().includes(name));
const scenes = [['nothing', ...firstScene], ...laterScenes];

/** Their alerts compare with healthy values of the last minute, which the preceding `all-dark` has displaced. */
const needsHistory = ['clients-paused', 'cable-swapped'];

/** Each increases once in the first scene, which an alert can only detect with an earlier sample. */
const countersOfEvents = [
  'bmc_sel_events_total{member="abydos"}',
  'bmc_log_entries{member="orilla"}',
  'lxd_memory_OOM_kills_total{name="runner1"}',
];

interface Firing {
  readonly labels: Readonly<Record<string, string>>;
}

const isOfProof = ({ alert, labels }: Proof, { labels: firingLabels }: Firing): boolean =>
  firingLabels['alertname'] === alert && Object.entries(labels).every(([name, value]) => firingLabels[name] === value);

const expectedOf = (scene: readonly string[]): readonly Proof[] => proofs.filter(({ fault }) => scene.includes(fault));

describeLab('alertmanager', () => {
  let stack: WatchedStack;

  beforeAll(async () => {
    stack = await startWatchedStack(SPEED);
    const areTargetsUp = async () => (await stack.prometheus.query('rackwatch_target_up == 1')).length >= 28;
    await until(areTargetsUp, { what: 'Prometheus sees all targets at both addresses', timeoutMs: 90_000 });
    for (const counter of countersOfEvents) {
      const hasHistory = async () => (await stack.prometheus.query(`${counter} offset 2s`)).length > 0;
      await until(hasHistory, { what: `${counter} has a value before its event` });
    }
  });

  afterAll(async () => {
    await stack?.close();
  });

  const firing = async (): Promise<readonly Firing[]> => {
    const results = await stack.prometheus.query('ALERTS{alertstate="firing"}');
    return results.map(({ metric }) => ({ labels: metric }));
  };

  const causeFault: Readonly<Record<MonitoringFault, () => Promise<void> | void>> = {
    nothing: () => undefined,
    'scrapes-fail': () => stack.rack.answerAlternately(1),
    'replica-stops': () => stack.rack.stopAnswering(1),
    'rackwatch-stops': () => stack.rack.stopAnswering(0),
    'bad-configuration': () => stack.rack.breakConfiguration(),
    'insight-throws': () => stack.rack.breakInsight(),
    'series-repeated': () => stack.rack.repeatSeries(),
    'series-flood': () => stack.rack.floodSeries(),
    'process-suffers': () => stack.rack.raiseProcessErrors(),
    'rule-fails': () => stack.loadFailingRule(),
    'mesh-split': () => stack.scrapeTwoAlertmanagers(),
    'prometheus-misconfigured': () => stack.breakPrometheusConfiguration(),
    'host-suffers': () => stack.startHostFaults(),
    'alertmanager-stops': () => stack.stopAlertmanager(),
    'way-out-dead': () => stack.closeReceivers(),
  };

  async function waitForHistory(): Promise<void> {
    const query = `min(min_over_time(rackwatch_target_up{source=~"ceph|switch"}[${20 * slowdown}s])) == 1`;
    const hasHistory = async () => (await stack.prometheus.query(query)).length > 0;
    await until(hasHistory, { what: 'Ceph and the switch have answered for a while', everyMs: 500 });
  }

  /** Starts all faults of a scene at once. */
  async function begin(scene: readonly string[]): Promise<readonly ScenarioRun[]> {
    const { rack } = stack;
    const plays = scene.filter((name) => !isMonitoringFault(name)).map((name) => play(rack.state, findScenario(name)));
    for (const name of scene) if (isMonitoringFault(name)) await causeFault[name]();
    await until(() => plays.every(({ log }) => log.length > 0), { what: 'all faults have started' });
    if (scene === scenes[0]) await rack.reload();
    return plays;
  }

  /** Seconds from the start of the scene until each alert fired. */
  async function follow(expected: readonly Proof[]): Promise<ReadonlyMap<string, number>> {
    const firedAfter = new Map<string, number>();
    const began = performance.now();
    const haveAllFired = async () => {
      const current = await firing();
      for (const proof of expected) {
        if (!firedAfter.has(proof.alert) && current.some((alert) => isOfProof(proof, alert)))
          firedAfter.set(proof.alert, (performance.now() - began) / 1000);
      }
      return firedAfter.size === expected.length;
    };
    await until(haveAllFired, { what: '', timeoutMs: MAX_WAIT_MS, everyMs: 500 }).catch(() => undefined);
    return firedAfter;
  }

  test('the copies of the shipped files differ in addresses, secrets and durations only', () => {
    expect(stack.differences).toEqual([]);
  });

  test('every alert belongs to one scene', () => {
    expect(scenes.flatMap(expectedOf).map(({ alert }) => alert)).toHaveLength(proofs.length);
  });

  describe.each(scenes.map((scene) => ({ scene, expected: expectedOf(scene) })))('$scene', ({ expected, scene }) => {
    let firingBefore: readonly string[] = [];

    beforeAll(async () => {
      const isOver = async () => {
        firingBefore = (await firing())
          .flatMap((alert) => expected.filter((proof) => isOfProof(proof, alert)))
          .map(({ alert }) => alert);
        return firingBefore.every((alert) => alert === 'Watchdog');
      };
      await until(isOver, { what: '', timeoutMs: MAX_WAIT_MS, everyMs: 500 }).catch(() => undefined);
      if (scene.some((fault) => needsHistory.includes(fault))) await waitForHistory();
    });

    test('no alert fires before its fault, and all fire after it', { timeout: 240_000 * slowdown }, async () => {
      expect(firingBefore.filter((alert) => alert !== 'Watchdog')).toEqual([]);
      // An alert can end before the last fault has started.
      const [firedAfter, plays] = await Promise.all([follow(expected), begin(scene)]);
      for (const scenario of plays) scenario.stop();
      stack.rack.state.resetAll();
      const missing = expected.filter(({ alert }) => !firedAfter.has(alert));
      for (const { alert, fault } of expected) {
        process.stdout.write(`${alert}: by ${fault} after ${firedAfter.get(alert)?.toFixed(1) ?? '-'} s\n`);
      }
      expect(missing.map(({ alert, fault }) => `${alert} by ${fault}`)).toEqual([]);
    });
  });
});
