import pino from 'pino';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { App } from '../../../src/app.ts';
import { examine } from '../../../src/cli/doctor/examination.ts';
import type { Report } from '../../../src/cli/doctor/report.ts';
import { renderReport } from '../../../src/cli/doctor/text.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { SourceError } from '../../../src/engine/errors.ts';
import { defineInsight } from '../../../src/engine/insight.ts';
import { gauge } from '../../../src/engine/metric.ts';
import { type Collector, defineSource, type TargetDescription } from '../../../src/engine/source.ts';
import { fakeProfile } from '../../support/fakes/profile.ts';

type Outcome = SourceError | undefined;

interface Fake {
  /** Behaviour of each collector, by target. */
  readonly targets: Readonly<Record<string, Readonly<Record<string, Outcome>>>>;
  readonly description?: TargetDescription;
}

const tolerated = gauge('rackwatch_redundancy_faults_tolerated', { help: '', labels: ['component', 'member', 'name'] });

const working = defineInsight({
  name: 'working',
  help: 'Tells.',
  metrics: [tolerated],
  derive: ({ emit }) => emit(tolerated, { component: 'psu', member: 'a', name: '' }, 0),
});

const faulty = defineInsight({
  name: 'faulty',
  help: 'Its data.',
  metrics: [tolerated],
  derive: ({ emit }) => {
    emit(tolerated, { component: 'fan', member: 'a', name: '' }, 0);
    throw new Error('a fault');
  },
});

const collector = (name: string): Collector<Readonly<Record<string, Outcome>>, object> => ({
  name,
  help: `Help of ${name}.`,
  metrics: [],
  provesReachable: name !== 'witness',
  collect: async ({ client }) => {
    if (client[name]) throw client[name];
    return undefined;
  },
});

async function examineFake({ description, targets }: Fake, insights = [working]): Promise<Report> {
  const source = defineSource({
    name: 'fake',
    profile: fakeProfile,
    configSchema: z.strictObject({}),
    open: () => {
      const specs = Object.entries(targets).map(([name, client]) => ({ name, client }));
      return { targets: () => specs, close: async () => undefined };
    },
    ...(description ? { describe: async () => description } : {}),
    collectors: ['things', 'disks', 'witness'].map(collector),
  });
  const config = parseConfig(configSchema([source], insights), 'sources: { fake: {} }', 'test');
  const app = new App({ config, sources: [source], insights, log: pino({ level: 'silent' }) });
  try {
    return await examine(app, [source], insights, true);
  } finally {
    await app.close();
  }
}

const forbidden = new SourceError('forbidden', 'you may not');

test('shows version and clock of a working target', async () => {
  const report = await examineFake({
    targets: { a: {} },
    description: { version: '1.2', clockOffsetSeconds: -0.4 },
  });
  expect(report).toEqual({
    version: expect.any(String),
    ok: true,
    verdict: { state: 'ok', sentence: 'All is well.' },
    targets: [
      {
        source: 'fake',
        target: 'a',
        reached: true,
        code: null,
        reason: null,
        version: '1.2',
        clock_offset_seconds: 0,
        took_seconds: expect.any(Number),
        unreached_addresses: [],
        advice: [],
      },
    ],
    missing: [],
    notifications: [],
    not_applied: [],
    rules: [],
    idle_alerts: [],
    unmatched: [],
    probes: [],
    health_checks: [],
    untold: [],
    layers: [],
    not_verified: [],
    not_configured: [],
    without_input: { alerts: [], panels: {} },
    joins: [],
    next_failure: { known: false, redundancy: [], member_loss: [], osd_loss: [] },
    duplicates: [],
    series: {
      total: 0,
      exported: expect.any(Number),
      unused: expect.any(Number),
      sources: [expect.objectContaining({ source: 'fake', series: 0 })],
      families: [],
    },
  });
});

test('an address that does not respond is a problem, even if the target responds', async () => {
  const unreached = [{ address: 'tcp:10.0.0.19:6641', code: 'connect' }] as const;
  const report = await examineFake({ targets: { a: {} }, description: { unreached } });
  expect(report.targets[0]).toMatchObject({ reached: true, unreached_addresses: unreached });
  expect(report.ok).toBe(false);
});

test('advice is shown, but is not a problem', async () => {
  const report = await examineFake({ targets: { a: {} }, description: { advice: ['change the password'] } });
  expect(report.targets[0]).toMatchObject({ advice: ['change the password'] });
  expect(report.ok).toBe(true);
  expect(renderReport(report, { colour: false })).toMatch(/^fake: a: change the password$/m);
});

test('a source without a description has neither version nor clock', async () => {
  const { targets } = await examineFake({ targets: { a: {} } });
  expect(targets[0]).toMatchObject({ version: null, clock_offset_seconds: null });
});

test('groups failures of working targets by collector and reason, with their effect', async () => {
  const report = await examineFake({
    targets: {
      a: { disks: forbidden },
      b: { disks: forbidden },
      c: { disks: new SourceError('unsupported', 'too old') },
      d: {},
    },
  });
  expect(report.ok).toBe(false);
  expect(report.targets.map(({ reached }) => reached)).toEqual([true, true, true, true]);
  expect(report.missing).toEqual([
    {
      source: 'fake',
      collector: 'disks',
      code: 'forbidden',
      reason: 'you may not',
      lost: 'Help of disks.',
      targets: ['a', 'b'],
    },
    {
      source: 'fake',
      collector: 'disks',
      code: 'unsupported',
      reason: 'too old',
      lost: 'Help of disks.',
      targets: ['c'],
    },
  ]);
});

test('a target that is down has one reason, preferably a refusal', async () => {
  const silence = new SourceError('timeout', 'not done in time');
  const report = await examineFake({
    targets: {
      a: { things: silence, disks: new SourceError('auth', 'wrong password') },
      b: { things: silence, disks: silence },
    },
  });
  expect(report.targets.map(({ code, reached, reason }) => [reached, code, reason])).toEqual([
    [false, 'auth', 'wrong password'],
    [false, 'timeout', 'not done in time'],
  ]);
  expect(report.missing).toEqual([]);
  expect(report.ok).toBe(false);
});

test('a failed insight is missing', async () => {
  const report = await examineFake({ targets: { a: {} } }, [faulty, working]);
  expect(report.missing).toEqual([
    {
      source: 'insights',
      targets: [],
      collector: 'faulty',
      code: 'internal',
      reason: 'a fault',
      lost: 'Its data.',
    },
  ]);
});
