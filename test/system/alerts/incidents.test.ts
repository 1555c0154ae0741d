import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { findScenario } from '../../../src/demo/scenarios/index.ts';
import type { RackState } from '../../../src/demo/state.ts';
import type { Recording } from '../../alerts/agreement/recording.ts';
import { familiesOfAlerts, inputsOf, rulesThatRead } from '../../alerts/agreement/rule-inputs.ts';
import { hasChanged, toSeries } from '../../alerts/agreement/series.ts';
import {
  isUrgent,
  listStarts,
  recordEveryScrape,
  type Timeline,
  toTimeline,
  withoutMuted,
} from '../../alerts/timeline.ts';
import { describeLab } from '../../support/labs/lab.ts';

/** From Debian's package ceph-prometheus-alerts. */
const CEPH_RULES = '/etc/prometheus/ceph/ceph_default_alerts.yml';

function withShippedRules(recording: Recording): Timeline {
  const series = toSeries(recording, familiesOfAlerts);
  const rules = rulesThatRead(series.filter(hasChanged));
  return toTimeline(
    rules.map(({ annotations: _, file: __, ...rule }) => rule),
    inputsOf(rules, series),
  );
}

function withRulesOfCeph(recording: Recording): Timeline {
  const text = readFileSync(CEPH_RULES, 'utf8');
  const rules = parse(text).groups.flatMap((group: { rules: object[] }) => group.rules);
  return toTimeline(rules, toSeries(recording, new Set(text.match(/\bceph_\w+/g))));
}

const listNews = (timeline: Timeline) => listStarts(withoutMuted(timeline)).filter(isUrgent);

/** Which alerts notify, with rackwatch and the rules on one simulated clock. mesh.test.ts counts their messages. */
describeLab('promtool', () => {
  test('a rolling reboot of three members notifies nobody above info, unlike the rules of Ceph', async () => {
    const recording = await recordEveryScrape(findScenario('rolling-reboot').steps, 15);
    const timeline = withShippedRules(recording);
    expect(listNews(timeline)).toEqual([]);
    const maintenances = listStarts(timeline).filter(({ alertname }) => alertname === 'MemberInMaintenance');
    expect(maintenances.map(({ member }) => member)).toEqual(['abydos', 'langara', 'orilla']);
    expect(timeline.at(-1)?.map(({ alertname }) => alertname)).not.toContain('MemberInMaintenance');
    const ofCeph = withRulesOfCeph(recording);
    expect(ofCeph[0]).toEqual([]);
    expect(listStarts(ofCeph).filter(isUrgent)).not.toEqual([]);
  });

  test('other faults during a reboot are reported', async () => {
    const breakOthers = (state: RackState) => {
      state.hang('orilla');
      state.faults.failedSupplies.add('abydos/PS2');
      state.faults.downOsds.add(5);
      state.faults.downPeers.add('192.0.2.1');
    };
    const steps = [
      { afterSeconds: 60, act: (state: RackState) => state.evacuate('orilla') },
      { afterSeconds: 120, act: breakOthers },
    ];
    const timeline = withShippedRules(await recordEveryScrape(steps, 8));
    expect(listNews(timeline).toSorted((a, b) => `${a['alertname']}`.localeCompare(`${b['alertname']}`))).toMatchObject(
      [
        { alertname: 'BgpTransitPeerDown', peer: '192.0.2.1' },
        { alertname: 'BmcPsuFailed', member: 'abydos', psu: 'PS2' },
        { alertname: 'CephOsdDown', osd: '5' },
      ],
    );
    expect(timeline.at(-1)?.map(({ alertname }) => alertname)).toContain('MemberInMaintenance');
  });

  test('a dead member and its healing notify once each, and the repair raises no new alarm', async () => {
    const steps = [
      { afterSeconds: 60, act: (state: RackState) => state.kill('langara') },
      { afterSeconds: 720, act: (state: RackState) => state.heal('langara') },
      { afterSeconds: 300, act: (state: RackState) => state.revive('langara') },
      { afterSeconds: 0, act: (state: RackState) => state.restore('langara') },
    ];
    const timeline = withShippedRules(await recordEveryScrape(steps, 20));
    expect(listStarts(timeline).map(({ alertname }) => alertname)).toEqual(
      expect.arrayContaining(['CephOsdDown', 'OvnDatabaseServerDown', 'BmcPoweredOff']),
    );
    expect(listNews(timeline)).toMatchObject([
      { alertname: 'MemberOffline', member: 'langara' },
      { alertname: 'MemberHealedAway', member: 'langara' },
    ]);
    expect(timeline.at(-1)?.filter(isUrgent)).toEqual([]);
  });
});
