import { expect, onTestFinished, test } from 'vitest';
import { withCommand } from '../../../src/checks/framework/commands.ts';
import type { FaultDefinition } from '../../../src/checks/framework/definition.ts';
import type { Finding } from '../../../src/checks/framework/finding.ts';
import { faultsByName } from '../../../src/checks/index.ts';
import { thingOf } from '../../../src/model/things.ts';
import { linksOf } from '../../../src/telemetry/alert-links.ts';
import { renderLive } from '../../../src/ui/render.tsx';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import { inputOf } from '../../checks/judging.ts';
import { passTimeTo } from '../../support/scenarios/simulated-time.ts';
import { type WatchedDemo, watchDemo } from '../../support/scenarios/watched-demo.ts';
import { watchFault } from '../../support/scenarios/with-fault.ts';
import { findRoute, textOf } from '../../ui/render.ts';

function open({ app }: WatchedDemo, url: string): string {
  const { pathname, searchParams: query } = new URL(url, 'http://localhost');
  const { params, view } = findRoute(pathname);
  const visit = { app, path: pathname.slice(1), query, params, nowMs: Date.now(), monitoring: {}, acceptToken: 't' };
  return renderLive(visit, view);
}

const cardOf = (html: string): string => textOf(/<article.*?<div class="actions">/s.exec(html)?.[0] ?? '');

function linkOf(alert: string, labels: Readonly<Record<string, string>>): string {
  const texts = { summary: '', description: '', verdict: '', sinceMs: 0 };
  return linksOf({ fault: faultsByName.get(alert) as FaultDefinition, labels, runbook: alert, texts }, {}).card_url;
}

test.each([
  ['lxd', 'lxc'],
  ['incus', 'incus'],
] as const)(
  'with %s, the card of a crash names the service once, and has the action of the message',
  async (server, client) => {
    const demo = await watchFault('instance-ends', [server, 'probes'], { server });
    const action = `Read the log, and start games/minecraft: ${client} console minecraft --show-log --project games; ${client} start minecraft --project games`;
    const card = cardOf(open(demo, '/'));
    expect(card.replace(/since .*? ·/, '·')).toBe(
      `games/minecraft has stopped by itself Broken · on langara · clients cannot use 203.0.113.65:25565 ${action}`,
    );
    expect(await demo.render()).toContain(`action="${action.replace(/: (.*)/, ': `$1`')}"`);
    expect(textOf(open(demo, '/instances/games/minecraft'))).toContain(action);
    expect(cardOf(open(demo, linkOf('Outage', { outage: 'instance.games.minecraft' })))).toBe(card);
    expect(cardOf(open(demo, linkOf('InstanceEndedByItself', { project: 'games', name: 'minecraft' })))).toBe(card);
    expect(open(demo, linkOf('InstanceEndedByItself', { project: 'games', name: 'arena' }))).toContain(
      'does not currently see this fault',
    );
  },
);

test('in the first seconds after a server hangs, the table is as broken as the card', async () => {
  const demo = await watchDemo({ only: ['lxd', 'ovn'], minAge: '5s' });
  onTestFinished(() => demo.close());
  for (let step = 0; step < 4; step++) {
    await demo.render();
    if (step === 3) demo.state.hang('langara');
    await passTimeTo(Date.now() + (step === 3 ? 5000 : 10_000));
  }
  await demo.render();
  const html = open(demo, '/');
  expect(cardOf(html)).toMatch(/^langara does not answer rackwatch Broken /);
  expect(html).toContain('<span class="state broken">does not answer</span>');
});

test('one tap accepts a card whose outage is worse than its two causes', async () => {
  const demo = await watchFault('quorum-lost', ['lxd', 'ceph']);
  const link = linkOf('Outage', { outage: 'ceph.cluster' });
  const [form = ''] = /<form.*?<\/form>/.exec(open(demo, link)) ?? [];
  const metrics = await demo.accept(findingsOf(demo.app.verdict()).filter(({ key }) => form.includes(`"${key}"`)));
  expect([demo.app.verdict().incidents, metrics.match(/^rackwatch_alert\{.*/gm)]).toEqual([[], null]);
  expect(textOf(open(demo, link))).toContain('Accepted until');
});

test.each([
  ['default', 'web', 'lxc console web --show-log; lxc start web'],
  ['a b;$(id)', 'web', "lxc console web --show-log --project 'a b;$(id)'; lxc start web --project 'a b;$(id)'"],
  ['default', '--all', undefined],
  ['default', 'remote:web', undefined],
])('the command for %s/%s is %s', (project, name, expected) => {
  const finding = { state: 'broken', subject: thingOf('instance', project, name) } as Finding;
  expect(withCommand(finding, faultsByName.get('InstanceDown') as FaultDefinition, inputOf({})).command).toBe(expected);
});
