import { expect, onTestFinished, test, vi } from 'vitest';
import { faults } from '../../../src/checks/index.ts';
import { examine } from '../../../src/cli/doctor/examination.ts';
import { askService } from '../../../src/cli/doctor/service.ts';
import { systemClock } from '../../../src/engine/clock.ts';
import { insights } from '../../../src/insights/index.ts';
import { describeSetup } from '../../../src/model/watching/not-verified/setup.ts';
import { sources } from '../../../src/sources/index.ts';
import type { LxdFacts } from '../../../src/sources/lxd/facts.ts';
import { indexFaults } from '../../../src/verdict/findings/fault-index.ts';
import { listAllNotVerified } from '../../../src/verdict/text/not-verified.ts';
import { inputOf } from '../../checks/judging.ts';
import { configFile } from '../../cli/program.ts';
import { disk, host } from '../../sources/node/hosts.ts';
import { watchRack } from '../../verdict/watched-rack.ts';

const allSources = sources.map(({ name }) => name).filter((name) => name !== 'incus');
const completeSettings = {
  links: [{}],
  northbound: ['a'],
  southbound: ['a'],
  vswitches: [{}],
  unixctl: { northd: 'a' },
};

/** By default, no input is missing, and no fact excludes a fault. */
function list({
  names = allSources,
  settings = {},
  isScraped = true,
  facts = host() as Partial<LxdFacts>,
  definitions = faults,
}) {
  const configured = Object.fromEntries(
    names.map((name) => [name, { ...completeSettings, collectors: {}, ...settings }]),
  );
  const setup = describeSetup({ sources: configured, insights: {} }, { sources, insights }, () => isScraped);
  return listAllNotVerified(inputOf({ lxd: [{ target: 'a', facts }] }, { setup }), indexFaults(definitions));
}

const listed = (options: Parameters<typeof list>[0]) => list(options).flatMap(({ alerts }) => alerts);

test('lists nothing if no input is missing', () => expect(list({})).toEqual([]));

test('without Prometheus and node_exporter, every fault is either judged, not applicable, or listed once', () => {
  const alerts = listed({ isScraped: false, facts: {} });
  const hasCheck = (name?: string) => faults.some((fault) => fault.name === name && fault.check);
  for (const { judgedAs, name } of faults) {
    const needsNodeExporter = /^(Host[A-Z]|NatPortsExhausted)/.test(name);
    const isJudged = (hasCheck(name) || hasCheck(judgedAs)) && !needsNodeExporter;
    const isAboutPrometheus = /^(Watchdog|Outage|Prometheus|Alert|Rackwatch(Scrapes|Replica|RulesOutdated|Label))/.test(
      name,
    );
    expect
      .soft(
        alerts.filter((alert) => alert === name),
        name,
      )
      .toHaveLength(isJudged || isAboutPrometheus ? 0 : 1);
  }
});

test('lists every fault whose declared collector is switched off', () => {
  for (const { check, collectors = check?.needs?.collectors, name } of faults) {
    if (!collectors) continue;
    const settings = { collectors: Object.fromEntries(collectors.map((collector) => [collector, false])) };
    const definitions = faults.filter((fault) => fault.name === name);
    expect(listed({ definitions, settings })).toContain(name);
  }
});

test.each(['lxd', 'incus'])('finds the collectors of %s by their metrics', (source) => {
  const names = [source, 'bmc', 'probes'];
  expect(listed({ names, settings: { collectors: { images: false } } })).toEqual(['ImagesNotUpdated']);
  expect(listed({ names, settings: { links: [] } })).toContain('BondLegLost');
});

test('omits the faults that one server without ZFS and Ceph cannot have', () => {
  const facts: Partial<LxdFacts> = {
    members: [{ name: 'a', url: '', status: 'online', roles: [] }],
    pools: [{ name: 'default', driver: 'dir', shared: false }],
    instances: [],
  };
  const text = JSON.stringify(list({ names: ['lxd'], isScraped: false, facts }));
  expect(text).toMatch(/RAID.*system disks/);
  expect(text).not.toMatch(/zfs|ceph|osd|ovn|bgp|maintenance|VersionsDiffer|MemberLoss|AgentGone/i);
});

test('a relayed node_exporter only covers the values that it has', () => {
  expect(listed({ facts: host({ zpools: [] }) })).toEqual(['HostZfsPoolUnhealthy']);
  expect(listed({ facts: host({ missesExt4Errors: true }) })).toEqual(['HostDiskReadOnly']);
  const btrfs = { missesBtrfsErrors: true, hostFilesystems: [disk({ fstype: 'btrfs' })] };
  expect(listed({ facts: host(btrfs) })).toEqual(['HostDiskReadOnly']);
  expect(listed({ facts: host({ hostFilesystems: [] }) })).toEqual(['HostDiskNearlyFull', 'HostDiskReadOnly']);
});

test('the page, the API and doctor agree, and list Prometheus only while it does not scrape', async () => {
  const { app, server } = await watchRack('lxd');
  const address = new URL(await server.listen({ host: '127.0.0.1', port: 0 })).host;
  const compare = async (isListed: boolean) => {
    const report = await examine(app, sources, insights);
    expect((await server.inject('/api/verdict')).json().notVerified).toEqual(report.not_verified);
    expect((await server.inject('/monitoring')).body.includes('only Prometheus can judge')).toBe(isListed);
    expect((await askService(configFile(`listen: ${address}`))).isScraped).toBe(!isListed);
  };
  await compare(true);
  await server.inject('/metrics');
  await compare(true);
  await server.inject({ url: '/metrics', headers: { 'x-prometheus-scrape-timeout-seconds': '60' } });
  await compare(false);
  const later = systemClock.monotonic() + 140_000;
  const clock = vi.spyOn(systemClock, 'monotonic').mockReturnValue(later);
  onTestFinished(() => clock.mockRestore());
  expect(app.delivery.isScraped).toBe(false);
});
