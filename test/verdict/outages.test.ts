import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { appendAcceptances } from '../../src/verdict/silences/acceptances/files.ts';
import type { ObservedCluster } from '../insights/targets.ts';
import { temporaryFile } from '../support/temporary.ts';
import { start, viewsOf } from './assessing.ts';
import { instance, lxd } from './small-cluster.ts';

/* test/alerts/messages has the way from these outages to their messages. */

const crashed = { state: 'stopped', lastPowerRunning: false, stopReason: 'itself', autostart: true };
const withWeb = (more: object = {}) => lxd({ instances: [instance('web', 'a', more)] });
const silent: ObservedCluster = { lxd: [{ target: 'cluster', up: false, facts: {} }] };

function serve(stateFile = temporaryFile('state')) {
  let evaluator = start(stateFile);
  let nowMs = Date.UTC(2026, 0);
  /** Scrapes every 15 s. */
  const hold = (observed: ObservedCluster, seconds: number, awaitsFirstRead = false) => {
    const read = () => {
      nowMs += 15_000;
      evaluator.update(viewsOf(structuredClone(observed), awaitsFirstRead), nowMs);
      return evaluator.reportAlerts([]) ?? expect.unreachable();
    };
    for (let passed = 15; passed < seconds; passed += 15) read();
    const { active, isStarting, openOutages } = read();
    const explained = active.filter(({ inhibitedBy }) => inhibitedBy).map(({ fault }) => fault.name);
    return { open: openOutages, isComplete: !isStarting, explained };
  };
  const stepClock = (stepMs: number) => {
    nowMs += stepMs;
    evaluator.followClock(stepMs);
  };
  const restart = async (meanwhile?: () => void) => {
    await evaluator.close();
    meanwhile?.();
    evaluator = start(stateFile);
  };
  hold(withWeb(), 60);
  return { hold, restart, stateFile, stepClock };
}

test('a crash becomes a warning at its third scrape, with the words of its card', () => {
  const { hold } = serve();
  expect(hold(withWeb(crashed), 30)).toMatchObject({ open: [], explained: ['InstanceDown'] });
  const texts = {
    title: 'p/web is down',
    action: 'Start p/web: `lxc console web --show-log --project p; lxc start web --project p`',
    hint: 'It has stopped by itself',
    affected: '',
  };
  expect(hold(withWeb(crashed), 15).open).toMatchObject([
    { id: 'instance.p.web', member: 'a', isCritical: false, texts },
  ]);
});

test('a crash that has passed explains no later stop', () => {
  const { hold } = serve();
  hold(withWeb(crashed), 30);
  hold(withWeb(), 15);
  expect(hold(withWeb({ ...crashed, stopReason: undefined }), 15)).toMatchObject({ open: [], explained: [] });
});

test('many crashes at once are one critical outage', () => {
  const instances = Array.from({ length: 2000 }, (_, index) => instance(`web${index}`, 'a', crashed));
  expect(serve().hold(lxd({ instances }), 60).open).toMatchObject([{ id: 'instance.p.web0', isCritical: true }]);
});

test('a silent source does not end an outage, and its own alert is not explained', () => {
  const { hold } = serve();
  hold(withWeb(crashed), 60);
  const { explained, open } = hold(silent, 900);
  expect(open).toMatchObject([{ id: 'instance.p.web', endedAtMs: undefined, texts: { title: 'p/web is down' } }]);
  expect(explained).not.toContain('ClusterSilent');
  expect(hold(withWeb(), 105).open).toEqual([]);
});

test('an acceptance ends the outage', () => {
  const { hold, stateFile } = serve();
  expect(hold(withWeb(crashed), 60).open).toHaveLength(1);
  const finding = { check: 'InstanceDown', thing: 'instance.p.web', state: 'broken' } as const;
  appendAcceptances(stateFile, [{ ...finding, unread: [], untilMs: Date.UTC(2100, 0) }]);
  expect(hold(withWeb(crashed), 105).open).toEqual([]);
});

test.each([-3_600_000, 3_600_000])('a step of the clock by %d ms changes neither its start nor its end', (stepMs) => {
  const { hold, stepClock } = serve();
  hold(withWeb(crashed), 15);
  stepClock(stepMs);
  expect([15, 15].map((seconds) => hold(withWeb(crashed), seconds).open.length)).toEqual([0, 1]);
  hold(withWeb(), 15);
  stepClock(stepMs);
  expect([75, 15].map((seconds) => hold(withWeb(), seconds).open.length)).toEqual([1, 0]);
});

test('a restart keeps the outage, and reports nothing before its first reads', async () => {
  const { hold, restart } = serve();
  const before = structuredClone(hold(withWeb(crashed), 60).open);
  await restart();
  expect(hold(withWeb(crashed), 105, true)).toMatchObject({ isComplete: false, open: before });
  expect(hold(withWeb(crashed), 45)).toMatchObject({ isComplete: true, open: [{ id: before[0]?.id }] });
});

test.each([undefined, { list: [{ id: 1 }] }])(
  'stored outages of %j cost neither the finding nor its start',
  async (outages) => {
    const { hold, restart, stateFile } = serve();
    const [{ id, sinceMs } = expect.unreachable()] = hold(withWeb(crashed), 60).open;
    const file = `${stateFile}.verdict`;
    await restart(() => writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), outages })));
    expect(hold(withWeb(crashed), 45).open).toMatchObject([{ id, sinceMs }]);
  },
);

test('the message of an offline server warns of the healing', () => {
  const { open } = serve().hold(lxd({ healingAfterSeconds: 120 }, { b: 'offline' }), 45);
  expect(open).toMatchObject([
    { id: 'server.b', isCritical: true, texts: { hint: expect.stringContaining('power off') } },
  ]);
});

test('a member that is listed as offline but answers only has its alert, and no outage', () => {
  const { lxd: targets = [] } = lxd({}, { b: 'offline' });
  const answering = { lxd: [...targets, { target: 'b', facts: {} }] };
  const { hold } = serve();
  expect(hold(answering, 75)).toMatchObject({ open: [], explained: [] });
  expect(hold(answering, 300)).toMatchObject({ open: [], explained: [] });
});

test('a pool that is missing after a boot is news while a second server stays away', () => {
  const { hold } = serve();
  const unread = { state: 'error', configUnknown: true };
  const both = lxd({ instances: [instance('web', 'a', unread)] }, { a: 'offline', b: 'offline' });
  const poweredOff = {
    ...both,
    bmc: ['a', 'b'].map((member) => ({ target: member, facts: { member, powerOn: false } })),
  };
  expect(hold(poweredOff, 300).open).toHaveLength(1);
  const instances = [instance('web', 'a', { state: 'stopped', pools: ['local'] })];
  const { open } = hold(lxd({ instances, failedPools: [{ name: 'local', member: 'a' }] }, { b: 'offline' }), 300);
  expect(open.map(({ id }) => id)).toEqual(['server.a', 'pool.a.local']);
});

test('a dead server does not count as back because it was evacuated', () => {
  const { hold } = serve();
  hold(lxd({}, { b: 'offline' }), 60);
  const { lxd: targets = [] } = lxd({}, { b: 'evacuated' });
  const { open } = hold({ lxd: [...targets, { target: 'b', up: false, facts: {} }] }, 30);
  expect(open).toMatchObject([{ id: 'server.b', absence: { returnedAtMs: undefined } }]);
});

test('a long title loses its list of names, and is not cut within a phrase', () => {
  const instances = ['a', 'b', 'c'].map((letter) => instance(letter.repeat(60), 'a', crashed));
  const { open } = serve().hold(lxd({ instances }), 60);
  expect(open.map(({ texts }) => texts.title)).toEqual(['3 instances are down']);
  expect(open[0]?.texts.action).toContain('a'.repeat(60));
});

test('a scrape every two minutes still gets the end of an outage, also beside a faster scraper', () => {
  const evaluator = start();
  let nowMs = 0;
  const scrapeAfter = (observed: ObservedCluster, seconds: number) => {
    for (const endMs = nowMs + 1000 * seconds; nowMs < endMs; nowMs += 15_000) {
      evaluator.update(viewsOf(structuredClone(observed)), nowMs);
      evaluator.reportAlerts([]);
    }
    return evaluator.reportAlerts([])?.recentOutages.map(({ endReason }) => endReason?.reason);
  };
  expect(scrapeAfter(withWeb(crashed), 120)).toEqual([undefined]);
  expect(scrapeAfter(withWeb(), 120)).toEqual(['repaired']);
  expect(scrapeAfter(withWeb(), 120)).toEqual([]);
});
