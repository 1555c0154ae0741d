import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { members } from '../../../src/demo/rack.ts';
import { findScenario } from '../../../src/demo/scenarios/index.ts';
import type { RackState } from '../../../src/demo/state.ts';
import { sources } from '../../../src/sources/index.ts';
import { cause, describeMessage, describePage, play, repair, sentTo } from '../../alerts/messages/play.ts';
import { type Timeline, toSeries, toTimeline } from '../../alerts/messages/prometheus.ts';
import type { Event, Recording } from '../../alerts/messages/recording.ts';
import { describeLab } from '../../support/labs/lab.ts';

/** From Debian's package ceph-prometheus-alerts. */
const CEPH_RULES = '/etc/prometheus/ceph/ceph_default_alerts.yml';

function withRulesOfCeph(recording: Recording): Timeline {
  const text = readFileSync(CEPH_RULES, 'utf8');
  const rules = parse(text).groups.flatMap((group: { rules: object[] }) => group.rules);
  return toTimeline(rules, toSeries(recording, 'ceph', new Set(text.match(/\bceph_\w+/g))));
}

const setup = Object.fromEntries(sources.map(({ name }) => [name, {}]));
const withNativeCeph = { ...setup, ceph: { collectors: { families: true } } };

const namesIn = ({ scrapes }: Recording) =>
  scrapes.flatMap(({ text }) => text?.match(/(?<=^rackwatch_alert\{alert=")\w+/gm) ?? []);

/** The messages with all sources of the demo, until each inhibition has ended. */
describeLab('promtool', () => {
  test('a rolling reboot of three members is never red and notifies nobody, unlike the rules of Ceph', async () => {
    let at = -60;
    const events = findScenario('rolling-reboot').steps.map(({ act, afterSeconds }): Event => {
      at += afterSeconds;
      return [at, act];
    });
    const { messages, recording, timeline } = await play({ setup: withNativeCeph, events, aftermath: 900 });
    expect(recording.scrapes.flatMap(({ cards }) => cards.map(({ title }) => title))).toEqual([]);
    expect(messages).toEqual([]);
    const maintenances = timeline.flat().filter(({ alertname }) => alertname === 'MemberInMaintenance');
    expect([...new Set(maintenances.map(({ member }) => member))]).toEqual(['abydos', 'langara', 'orilla']);
    expect(timeline.at(-1)).toEqual([]);
    const ofCeph = withRulesOfCeph(recording);
    expect(ofCeph[0]).toEqual([]);
    expect(ofCeph.flat().map(({ severity }) => severity)).toContain('warning');
  });

  test('other faults during a reboot are reported', async () => {
    const breakOthers = (state: RackState) => {
      state.hang('orilla');
      state.faults.failedSupplies.add('abydos/PS2');
      state.faults.downOsds.add(5);
      state.faults.downPeers.add('192.0.2.1');
    };
    const { messages } = await play({
      setup,
      events: [
        [0, (state) => state.evacuate('orilla')],
        [120, breakOthers],
      ],
    });
    expect(messages.map(describeMessage).sort()).toEqual([
      'warning BgpTransitPeerDown',
      'warning BmcPsuFailed',
      'warning CephOsdDown',
    ]);
  });

  test('a dead member and its healing are one message, and the repair raises no new alarm', async () => {
    const events: readonly Event[] = [
      [0, (state) => state.kill('langara')],
      [720, (state) => state.heal('langara')],
      [1020, (state) => state.revive('langara')],
      [1020, (state) => state.restore('langara')],
    ];
    const { messages, recording, timeline } = await play({ setup, events, aftermath: 1200 });
    expect(namesIn(recording)).toEqual(
      expect.arrayContaining([
        'MemberOffline',
        'MemberHealedAway',
        'CephOsdDown',
        'OvnDatabaseServerDown',
        'BmcPoweredOff',
      ]),
    );
    expect(sentTo('mail', messages).map(describeMessage)).toEqual([
      'critical server.langara',
      'resolved server.langara',
    ]);
    expect(timeline.at(-1)).toEqual([]);
  });

  test.each(['kill', 'hang'] as const)(
    '%s all servers, and a lost quorum after their return: two messages',
    async (how) => {
      const events: readonly Event[] = [
        ...members.map(({ name }): Event => [0, (state) => state[how](name)]),
        ...members.map(({ name }, index): Event => [720 + 45 * index, (state) => state.revive(name)]),
        [1110, cause('quorum-lost')],
        [1230, repair('quorum-lost')],
      ];
      const { messages, recording } = await play({ setup, events, aftermath: 900 });
      const mails = sentTo('mail', messages);
      expect(mails.map(describeMessage), describePage(recording)).toEqual([
        ...['critical target.lxd.cluster', 'resolved target.lxd.cluster'],
        ...['critical ceph.cluster', 'resolved ceph.cluster'],
      ]);
      expect(mails[2]?.at).toBeLessThanOrEqual(1110 + 90);
    },
  );
});
