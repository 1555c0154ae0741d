import { test } from 'vitest';
import { stringify } from 'yaml';
import { alertsFolder } from '../../alerts/shipped.ts';
import { expectCasesToPass } from '../../alerts/with-promtool.ts';
import { describeLab } from '../../support/labs/lab.ts';

type Expectation = readonly [minute: number, alert: string, labels: readonly string[]];

/** @param inputs values by series, one for each minute @param by the labels of the expectations */
function expectFiring(file: string, by: string, inputs: Record<string, string>, expectations: readonly Expectation[]) {
  const cases = expectations.map(([minute, alert, series]) => ({
    expr: `count by (${by}) (ALERTS{alertname="${alert}", alertstate="firing"})`,
    eval_time: `${minute}m`,
    exp_samples: series.map((labels) => ({ labels: `{${labels}}`, value: 1 })),
  }));
  const input_series = Object.entries(inputs).map(([series, values]) => ({ series, values }));
  const tests = [{ interval: '1m', input_series, promql_expr_test: cases }];
  return expectCasesToPass(stringify({ rule_files: [`${alertsFolder}rules/${file}.yml`], tests }));
}

describeLab('promtool', () => {
  test('an acceptance ends one alert in one cluster, which fires again when it expires', () =>
    expectFiring(
      'ceph',
      'cluster, osd',
      {
        'rackwatch_ceph_osd_up{cluster="a",osd="5"}': '0x60',
        'rackwatch_ceph_osd_up{cluster="a",osd="6"}': '0x60',
        'rackwatch_ceph_osd_up{cluster="b",osd="5"}': '0x60',
        'rackwatch_alert_accepted_info{cluster="a",alert="CephOsdDown",osd="5"}': '_x10 1x30 stale',
        'rackwatch_alert_accepted_info{cluster="a",alert="CephOsdFull",osd="6"}': '1x60',
      },
      [
        [20, 'CephOsdDown', ['cluster="a",osd="6"', 'cluster="b",osd="5"']],
        [50, 'CephOsdDown', ['cluster="a",osd="5"', 'cluster="a",osd="6"', 'cluster="b",osd="5"']],
      ],
    ));

  test('an accepted failure of a member mutes its effects without a gap, and only while it lasts', () =>
    expectFiring(
      'lxd',
      'absent',
      {
        'lxd_cluster_member_status{member="a",status="offline"}': '1x39 0x30',
        'rackwatch_alert_accepted_info{alert="MemberOffline",member="a"}': '_x10 1x60',
      },
      [
        [9, 'MemberInMaintenance', []],
        [11, 'MemberInMaintenance', ['absent="a"']],
        [11, 'MemberOffline', ['absent="a"']],
        [30, 'MemberOffline', []],
        [30, 'MemberInMaintenance', ['absent="a"']],
        [60, 'MemberInMaintenance', []],
      ],
    ));

  test('a failure with a pause is one alert, whose effects stay muted after its end', () =>
    expectFiring('lxd', 'absent', { 'lxd_cluster_member_status{member="a",status="offline"}': '1x9 0x2 1x6 0x20' }, [
      ...Array.from({ length: 24 }, (_, minute): Expectation => [minute + 1, 'MemberOffline', ['absent="a"']]),
      [25, 'MemberOffline', []],
      [9, 'MemberInMaintenance', []],
      [24, 'MemberInMaintenance', ['absent="a"']],
      [32, 'MemberInMaintenance', ['absent="a"']],
      [34, 'MemberInMaintenance', []],
    ]));

  test('a removed power supply fires again after a long acceptance', () =>
    expectFiring(
      'bmc',
      'id',
      {
        'bmc_psu_present{member="a",psu="PS2",id="2"}': '1x5 0x600',
        'rackwatch_alert_accepted_info{alert="BmcPsuRemoved",member="a",psu="PS2",id="2"}': '_x30 1x500 stale',
      },
      [
        [500, 'BmcPsuRemoved', []],
        [560, 'BmcPsuRemoved', ['id="2"']],
      ],
    ));

  test('one of several groups of DNS servers is down, until that is accepted', () =>
    expectFiring(
      'dns',
      'role',
      {
        'dns_up{role="resolver",name="inner"}': '0x40',
        'dns_up{role="resolver",name="outer"}': '1x40',
        'rackwatch_finding{check="DnsServiceDown",thing="dns.resolver.p.inner",state="broken"}': '1x10 stale',
        'rackwatch_finding{check="DnsServiceDown",thing="dns.resolver.p.inner",state="accepted"}': '_x11 1x30',
      },
      [
        [5, 'DnsServiceDown', ['role="resolver"']],
        [30, 'DnsServiceDown', []],
      ],
    ));
});
