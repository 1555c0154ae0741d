import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { isMonitoringFault, isOfProof, type MonitoringFault, type Proof, proofs } from '../../../alerts/triggers.ts';
import { describeLab, until } from '../../../support/labs/lab.ts';
import { slowdown } from '../../../support/labs/slowdown.ts';
import { startWatchedStack, type WatchedStack } from './watched-stack.ts';

/** Factor by which all intervals are shortened. */
const SPEED = 15 / slowdown;
const MAX_WAIT_MS = 120_000;

/** Faults that do not hide each other begin together. */
const scenes: readonly (readonly MonitoringFault[])[] = [
  [
    'nothing',
    'bad-configuration',
    'insight-throws',
    'series-repeated',
    'series-flood',
    'process-suffers',
    'rule-fails',
    'mesh-split',
    'way-out-dead',
  ],
  ['scrapes-fail', 'other-release', 'prometheus-misconfigured', 'alertmanager-stops'],
  ['replica-stops'],
  ['rackwatch-stops'],
];

const expectedOf = (scene: readonly string[]): readonly Proof[] => proofs.filter(({ fault }) => scene.includes(fault));

/** The faults that no scenario of the demo has. labs/checks/demo-scenarios.ts triggers the other alerts. */
describeLab('alertmanager', () => {
  let stack: WatchedStack;

  beforeAll(async () => {
    stack = await startWatchedStack(SPEED);
    const areTargetsUp = async () => (await stack.prometheus.query('rackwatch_target_up == 1')).length >= 28;
    await until(areTargetsUp, { what: 'Prometheus sees all targets at both addresses', timeoutMs: 90_000 });
    // Dead receivers end Watchdog, so its webhook only fails if it has arrived before. Counters also need a first value.
    const pings = 'alertmanager_notifications_total{integration="webhook"} > 0';
    const hasPinged = async () => (await stack.prometheus.query(pings)).length > 0;
    await until(hasPinged, { what: 'a ping of the dead man’s switch', timeoutMs: MAX_WAIT_MS });
  });

  afterAll(async () => {
    await stack?.close();
  });

  const firing = async () => {
    const results = await stack.prometheus.query('ALERTS{alertstate="firing"}');
    return results.map(({ metric }) => metric);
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
    'other-release': () => stack.addOtherRelease(),
    'alertmanager-stops': () => stack.stopAlertmanager(),
    'way-out-dead': () => stack.closeReceivers(),
  };

  async function begin(scene: readonly MonitoringFault[]): Promise<void> {
    for (const name of scene) await causeFault[name]();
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

  test('every fault of the monitoring belongs to one scene', () => {
    expect(scenes.flatMap(expectedOf)).toHaveLength(proofs.filter(({ fault }) => isMonitoringFault(fault)).length);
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
    });

    test('no alert fires before its fault, and all fire after it', { timeout: 240_000 * slowdown }, async () => {
      expect(firingBefore.filter((alert) => alert !== 'Watchdog')).toEqual([]);
      // An alert can end before the last fault has started.
      const [firedAfter] = await Promise.all([follow(expected), begin(scene)]);
      const missing = expected.filter(({ alert }) => !firedAfter.has(alert));
      for (const { alert, fault } of expected) {
        process.stdout.write(`${alert}: by ${fault} after ${firedAfter.get(alert)?.toFixed(1) ?? '-'} s\n`);
      }
      expect(missing.map(({ alert, fault }) => `${alert} by ${fault}`)).toEqual([]);
    });
  });
});
