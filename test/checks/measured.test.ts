import { describe, expect, test } from 'vitest';
import { commit, DAY, firmware, measuredCases, software, withVm } from './measured-cases.ts';
import { type History, listFiring } from './measuring.ts';

describe.each(Object.entries(measuredCases))('%s', (alert, { relaxed, samples, summary, within, ...target }) => {
  const [begins, ends] = within;
  const { stepMinutes: step = 1 } = target;
  const start = 20 * step;
  const repair = start + begins + 10 * step;
  const read = (minute: number) =>
    samples(Number(minute >= start && minute < repair), 60 * (Math.min(Math.max(minute, start), repair) - start));
  const history = { ...target, read, minutes: repair + ends + 5 * step };

  test('fires once after its delay, and ends after the repair', () => {
    const firing = listFiring(alert, history);
    const [first = 0, last = 0] = [firing[0]?.minute, firing.at(-1)?.minute];
    expect(firing.map((one) => one.summary.toLowerCase())).toContainEqual(
      expect.stringContaining(summary.toLowerCase()),
    );
    expect(first).toBeGreaterThan(start);
    expect(first).toBeLessThanOrEqual(start + begins);
    expect(last).toBeGreaterThanOrEqual(repair);
    expect(last).toBeLessThanOrEqual(repair + ends);
    expect(firing).toHaveLength(1 + (last - first) / step);
  });

  test('is not repaired by a source that does not answer', () => {
    const silentFrom = repair - 2 * step;
    const firing = listFiring(alert, {
      ...history,
      read: (minute) => (minute < silentFrom ? read(minute) : undefined),
    });
    expect(firing.at(-1)?.minute).toBeGreaterThanOrEqual(silentFrom);
    expect(firing.filter(({ isRepaired }) => isRepaired)).toEqual([]);
  });

  if (relaxed !== undefined)
    test('has a threshold', () => expect(listFiring(alert, history, { [alert]: relaxed })).toEqual([]));
});

test.each([
  ['UnboundServfail', 'unbound', {}],
  ['NatPortsExhausted', 'node', {}],
  // IncusOS relays the values of node_exporter.
  ['NatPortsExhausted', 'incus', { packagesNeedReboot: false }],
])('%s stays one alert if %s is read less often than its window', (alert, source, facts) => {
  const { samples } = measuredCases[alert] as (typeof measuredCases)[string];
  const read = (minute: number) => {
    const values = samples(1, 60 * minute);
    return { ...values, facts: { ...values?.facts, ...facts } };
  };
  const firing = listFiring(alert, { source, read, readMinutes: 15 });
  expect(firing.map(({ minute }) => minute)).toEqual(expect.arrayContaining([30, 44, 59, 74]));
  expect(firing.filter(({ isRepaired }) => isRepaired)).toEqual([]);
});

const days = (count: number) => ({ minutes: count * DAY, stepMinutes: 60 });
const pool = (usedAt: (hour: number) => number): History => ({
  source: 'ceph',
  read: (minute) => ({ 'rackwatch_ceph_pool_used_ratio{pool="rbd"}': usedAt(minute / 60) }),
  ...days(4),
});

test.each<[string, string, History, boolean]>([
  ['the only OSD is slow', 'CephOsdSlow', { source: 'ceph', read: () => ({ [commit(0)]: 0.2 }) }, false],
  [
    'a restore fills a pool to 60 % in twelve hours',
    'CephPoolFillingUp',
    pool((hour) => Math.min(0.6, hour / 20)),
    false,
  ],
  [
    'a pool grows with each nightly backup',
    'CephPoolFillingUp',
    pool((hour) => 0.6 + 0.05 * Math.floor((hour + 20) / 24)),
    true,
  ],
  [
    'old backups are deleted four hours after a new one',
    'CephPoolFillingUp',
    pool((hour) => 0.6 + 0.08 * Math.floor((hour + 20) / 24) - 0.03 * Math.floor((hour + 16) / 24)),
    true,
  ],
  [
    'members of different architectures have different kernels',
    'MemberVersionsDiffer',
    { source: 'lxd', read: () => ({ ...software('a', '6.8'), ...software('b', '6.9', 'aarch64') }), ...days(3) },
    false,
  ],
  [
    'IPMI and Redfish write a version differently',
    'BmcFirmwareDiffers',
    {
      source: 'bmc',
      read: () => ({ ...firmware('a', '2.78'), ...firmware('b', 'iLO 5 v2.78', 'redfish') }),
      ...days(2),
    },
    false,
  ],
  [
    'a full event log is a ring',
    'BmcEventLogNearlyFull',
    { source: 'bmc', read: () => ({ 'bmc_sel_free_bytes{member="a"}': 0, 'bmc_sel_overwrites{member="a"}': 1 }) },
    false,
  ],
  [
    'a virtual machine has never had an agent',
    'InstanceAgentGone',
    { source: 'lxd', read: () => ({ facts: withVm, 'lxd_instance_agent_up{project="p",name="vm"}': 0 }) },
    false,
  ],
  [
    'Incus has lost an agent',
    'InstanceAgentGone',
    {
      source: 'incus',
      read: (minute) => ({ facts: withVm, 'incus_instance_agent_up{project="p",name="vm"}': Number(minute < 9) }),
    },
    true,
  ],
  [
    'a counter restarts',
    'OvnPacketsLost',
    {
      source: 'ovn',
      read: (minute) => ({ 'ovn_vswitch_datapath_lookups_total{member="a",result="lost"}': minute < 9 ? 1e6 : 0 }),
    },
    false,
  ],
  [
    'a quiet frontend has one error a minute',
    'HaproxyErrors',
    {
      source: 'haproxy',
      read: (minute) => ({ 'haproxy_frontend_http_responses_total{proxy="www",code="5xx"}': minute }),
    },
    false,
  ],
])('%s', (_, alert, history, fires) => {
  expect(listFiring(alert, history).length > 0).toBe(fires);
});
