import { expect, test } from 'vitest';
import type { RackState } from '../../../src/demo/state.ts';
import { describeLab } from '../../support/labs/lab.ts';
import type { Selection } from '../../support/labs/sample.ts';
import { cheapLxd } from '../../support/scenarios/setups.ts';
import { checkedTrace, parseSamples } from '../../verdict/trace/trace.ts';
import { cause, crash, describeMessage, describePage, play, repair, sentTo, start, stop } from './play.ts';
import type { Event, Script } from './recording.ts';

export interface Story extends Script {
  readonly name: string;
  /** Another process of rackwatch, whose events replace the stops and starts of the first. */
  readonly other?: Partial<Script>;
  /** Each mail, with the earliest second for it. It may take 90 s longer, and an end 300 s. */
  readonly mails: readonly (readonly [from: number, text: string])[];
}

const lxd = { lxd: cheapLxd };
const ceph = { ceph: {} };
const probes = { probes: {} };

const kill = (member: string) => (state: RackState) => state.kill(member);
const revive = (member: string) => (state: RackState) => state.revive(member);
const during = (from: number, to: number, name: string): readonly Event[] => [
  [from, cause(name)],
  [to, repair(name)],
];
const absent = (from: number, to: number): readonly Event[] => [
  [from, 'stop'],
  [to, 'start'],
];

const accept: Event[1] = (_, demo) => demo.acceptFor(3600);

const LANGARA = 'server.langara';
const REGISTRY = 'instance.ci.registry';
const MAIL = 'instance.infra.mail';
const QUORUM = 'ceph.cluster';
const POOL = 'cephpool.lxd-cephfs_data';

// biome-ignore format: one line for the events, and one for the mails
const stories: readonly Story[] = [
  {
    name: 'a crash after the return of its server is news', setup: lxd,
    events: [...during(0, 150, 'member-dies'), [195, crash('ci/registry')]],
    mails: [[0, `critical ${LANGARA}`], [195, `warning ${REGISTRY}`], [150, `resolved ${LANGARA}`]],
  },
  {
    name: 'a lost OSD is one message, and its alert ends soon after the repair', setup: ceph, aftermath: 600,
    events: during(0, 1020, 'osd-fails'),
    mails: [[300, 'warning CephOsdDown'], [1020, 'resolved CephOsdDown']],
  },
  {
    name: 'a lost link is one message', setup: { ...lxd, switch: {} },
    events: [[0, cause('link-lost')]],
    mails: [[120, 'warning MeshBondLegLost']],
  },
  {
    name: 'a fault right after a maintenance of its server is not muted', setup: { ...lxd, ...ceph },
    events: [[0, (state) => state.evacuate('langara')], [200, (state) => state.restore('langara')], [400, (state) => state.faults.downOsds.add(5)]],
    mails: [[700, 'warning CephOsdDown']],
  },
  {
    name: 'an accepted outage and an accepted warning close as accepted, and their repair sends nothing', setup: { ...lxd, ...ceph },
    events: [[0, crash('ci/registry')], [0, cause('osd-fails')], [400, accept], [1000, start('ci/registry')], [1000, repair('osd-fails')]],
    mails: [[0, `warning ${REGISTRY}`], [300, 'warning CephOsdDown'], [640, 'accepted CephOsdDown'], [400, `accepted ${REGISTRY}`]],
  },
  {
    name: 'a short crash is no outage', setup: lxd,
    events: [[0, crash('ci/registry')], [30, start('ci/registry')]],
    mails: [],
  },
  {
    name: 'a requested stop keeps its alert and its delay', setup: { ...lxd, ...probes },
    events: [[0, stop('infra/mail')]],
    mails: [[300, 'warning InstanceDown']],
  },
  {
    name: 'a restart that has lost the state keeps the outage', setup: lxd, losesState: true,
    events: [[0, kill('langara')], ...absent(240, 270), [600, revive('langara')]],
    mails: [[0, `critical ${LANGARA}`], [600, `resolved ${LANGARA}`]],
  },
  {
    name: 'the crash of a probed service is one critical message, also if the probe is late', setup: { ...lxd, ...probes },
    events: [[15, crash('infra/mail')]],
    mails: [[15, `critical ${MAIL}`]],
  },
  {
    name: 'an instance that stays down after the repair of its server is a warning', setup: lxd,
    events: [...during(0, 200, 'member-dies'), [200, crash('ci/registry')]],
    mails: [[0, `critical ${LANGARA}`], [200, `warning ${REGISTRY}`], [200, `resolved ${LANGARA}`]],
  },
  {
    name: 'an outage goes on while rackwatch is absent, and its alerts stay explained', setup: ceph,
    events: [...during(0, 1000, 'quorum-lost'), ...absent(120, 840)],
    mails: [[0, `critical ${QUORUM}`], [300, 'critical RackwatchDown'], [1000, `resolved ${QUORUM}`], [1140, 'ended RackwatchDown']],
  },
  {
    name: 'a repair while rackwatch is absent is resolved after its start', setup: ceph,
    events: [...during(0, 150, 'quorum-lost'), ...absent(120, 200)],
    mails: [[0, `critical ${QUORUM}`], [200, `resolved ${QUORUM}`]],
  },
  {
    name: 'a warning grows into a critical outage, which keeps its id across a restart', setup: lxd,
    events: [[0, crash('web/www2')], [100, crash('ci/registry')], ...absent(240, 270), [300, start('web/www2')], [600, start('ci/registry')]],
    mails: [[0, 'warning instance.web.www2'], [100, 'critical instance.web.www2'], [600, 'resolved instance.web.www2']],
  },
  {
    name: 'a flapping fault is one outage', setup: ceph,
    events: [...during(0, 60, 'quorum-lost'), ...during(130, 150, 'quorum-lost'), ...during(220, 280, 'quorum-lost'), ...during(400, 460, 'quorum-lost')],
    mails: [[0, `critical ${QUORUM}`], [460, `resolved ${QUORUM}`]],
  },
  {
    name: 'a second monitor beside a dead server is one more message, with an end of its own', setup: { ...lxd, ...ceph },
    events: [...during(0, 700, 'member-dies'), ...during(150, 300, 'quorum-lost')],
    mails: [[0, `critical ${LANGARA}`], [150, `critical ${QUORUM}`], [300, `resolved ${QUORUM}`], [700, `resolved ${LANGARA}`]],
  },
  {
    name: 'a further server is one more message', setup: { ...lxd, ...ceph, bmc: {} },
    events: [[0, kill('langara')], [90, kill('orilla')], [500, revive('orilla')], [900, revive('langara')]],
    mails: [[0, `critical ${LANGARA}`], [90, 'critical server.orilla'], [500, 'resolved server.orilla'], [900, `resolved ${LANGARA}`]],
  },
  {
    name: 'an alert that has notified is not resolved by the outage that it joins', setup: { ...lxd, ...ceph }, aftermath: 700,
    events: [[0, cause('osd-fails')], ...during(400, 1000, 'copies-lost')],
    mails: [[300, 'warning CephOsdDown'], [400, `critical ${POOL}`], [1000, `resolved ${POOL}`], [1180, 'resolved CephOsdDown']],
  },
  {
    name: 'an alert that outlives the outage notifies', setup: { ...lxd, ...ceph },
    events: [...during(0, 120, 'copies-lost'), [120, cause('osd-fails')]],
    mails: [[0, `critical ${POOL}`], [120, `resolved ${POOL}`], [510, 'warning CephOsdDown']],
  },
  {
    name: 'the failure of the server of a crashed instance pages', setup: { ...lxd, bmc: {} },
    events: [[0, crash('ci/registry')], ...during(200, 400, 'member-dies')],
    mails: [[0, `warning ${REGISTRY}`], [200, `critical ${LANGARA}`], [400, `resolved ${LANGARA}`]],
  },
  {
    name: 'a delay in limits holds for the outage, also across a restart', setup: { ...lxd, ...probes }, limits: { 'InstanceDown.for': '4m' },
    events: [[0, crash('infra/mail')], ...absent(120, 140)],
    mails: [[240, `critical ${MAIL}`]],
  },
  {
    name: 'the delay of MemberOffline holds for a server without power, and that of an effect does not', setup: { ...lxd, bmc: {} },
    limits: { 'MemberOffline.for': '100s', 'InstanceDown.for': '1h', 'EvacuatedMemberUnreachable.for': '1m' },
    events: [[0, kill('langara')]],
    mails: [[120, `critical ${LANGARA}`]],
  },
  {
    name: 'the delay of a lesser cause does not hold back its outage', setup: ceph, limits: { 'CephMonitorDown.for': '1h' },
    events: [[0, cause('quorum-lost')]],
    mails: [[0, `critical ${QUORUM}`]],
  },
  {
    name: 'one of two replicas stops during an outage', setup: { ...lxd, ...ceph }, other: { events: absent(-50, -20) },
    events: [...during(0, 500, 'copies-lost'), [150, 'stop']],
    mails: [[0, `critical ${POOL}`], [500, `resolved ${POOL}`]],
  },
  {
    name: 'processes with different sources each report their own', setup: lxd, other: { setup: ceph },
    events: [[0, crash('ci/registry')], [30, cause('quorum-lost')]],
    mails: [[0, `warning ${REGISTRY}`], [30, `critical ${QUORUM}`]],
  },
  {
    name: 'a crash during the reboot of another server is reported', setup: lxd,
    events: [[0, (state) => state.evacuate('orilla')], [90, (state) => state.hang('orilla')], [180, crash('ci/registry')]],
    mails: [[180, `warning ${REGISTRY}`]],
  },
  {
    name: 'a blackout with only LXD and probes is one message', setup: { ...lxd, ...probes },
    events: during(0, 420, 'all-dark'),
    mails: [[30, 'critical target.lxd.cluster'], [420, 'resolved target.lxd.cluster']],
  },
  {
    name: 'requested stops of all backends keep the critical alert of their load balancer', setup: { ...lxd, ovn: {} }, aftermath: 280,
    events: [[0, cause('balanced-lost')]],
    mails: [[180, 'critical OvnLoadBalancerDown']],
  },
  {
    name: 'a requested stop soon after a crash keeps its delay', setup: lxd,
    events: [[0, crash('ci/registry')], [200, start('ci/registry')], [400, stop('ci/registry')]],
    mails: [[0, `warning ${REGISTRY}`], [200, `resolved ${REGISTRY}`], [700, 'warning InstanceDown']],
  },
  {
    name: 'lost copies that the end of a blackout reveals are news', setup: { ...lxd, ...ceph },
    events: [...during(0, 200, 'all-dark'), [200, cause('copies-lost')]],
    mails: [[0, 'critical target.lxd.cluster'], [200, `critical ${POOL}`], [200, 'resolved target.lxd.cluster']],
  },
  {
    name: 'a server that fails a minute after another outage is news', setup: { ...lxd, ...ceph }, aftermath: 240,
    events: [[0, cause('quorum-lost')], [75, kill('langara')]],
    mails: [[0, `critical ${QUORUM}`], [75, `critical ${LANGARA}`]],
  },
  {
    name: 'of two replicas, the one that has seen the crash reports it', setup: lxd, other: { events: absent(-10, 10) },
    events: [[0, crash('ci/registry')], ...absent(100, 115)],
    mails: [[0, `warning ${REGISTRY}`]],
  },
  {
    name: 'crashes of several instances at once are one page', setup: lxd,
    events: [[0, crash('db/pg1')], [0, crash('db/pg2')], [15, crash('db/pg3')]],
    mails: [[0, 'critical instance.db.pg1']],
  },
  {
    name: 'the return of one address family is no news', setup: { ...lxd, frr: {} },
    events: [...during(0, 300, 'transit-lost'), [200, (state) => state.faults.downPeers.delete('192.0.2.1')]],
    mails: [[0, 'critical redundancy.bgp_transit'], [300, 'resolved redundancy.bgp_transit']],
  },
  {
    name: 'a pool that is missing after the return of its server is news', setup: lxd, aftermath: 540,
    events: [...during(0, 200, 'member-dies'), [200, (state) => state.faults.failedPools.add('langara')]],
    mails: [[0, `critical ${LANGARA}`], [200, 'critical pool.langara.local'], [200, `resolved ${LANGARA}`]],
  },
  {
    name: 'a warning from before a long reboot is neither resolved nor repeated', setup: lxd,
    events: [[0, stop('ci/registry')], ...during(420, 1020, 'member-dies')],
    mails: [[300, 'warning InstanceDown'], [420, `critical ${LANGARA}`], [1020, `resolved ${LANGARA}`]],
  },
  {
    name: 'the silent death of the VRRP master and of all leaders is one message',
    setup: { ...lxd, ...ceph, ovn: {}, frr: {}, haproxy: {}, nginx: {}, switch: {} },
    events: [[0, kill('abydos')], [420, revive('abydos')]],
    mails: [[0, 'critical server.abydos'], [420, 'resolved server.abydos']],
  },
  {
    name: 'restarts of rackwatch after a repair do not send an alert that was pending', setup: lxd,
    events: [[0, stop('infra/mail')], [270, start('infra/mail')], ...absent(275, 320), ...absent(335, 380)],
    mails: [],
  },
];

export function testStories(select: Selection, all = stories): void {
  describeLab('promtool', () => {
    for (const story of select(all)) test(story.name, () => expectMails(story));
  });
}

async function expectMails({ mails: expected, other, ...script }: Story): Promise<void> {
  const faults = script.events.filter(([, act]) => typeof act === 'function');
  const others = other ? [{ ...script, ...other, events: [...faults, ...(other.events ?? [])] }] : [];
  const { messages, recording } = await play(script, ...others);
  const trace = checkedTrace();
  for (const { at, text } of recording.scrapes) if (text) trace.add(at, parseSamples(text));
  const mails = sentTo('mail', messages);
  const actual = mails.map((mail, index) => {
    const [from = 0] = expected[index] ?? [];
    const isInTime = mail.at >= from && mail.at <= from + (mail.news.length > 0 ? 90 : 300);
    return [isInTime ? from : mail.at, describeMessage(mail)];
  });
  expect(actual, describePage(recording)).toEqual(expected);
  const critical = (receiver: string) =>
    sentTo(receiver, messages)
      .map(describeMessage)
      .filter((text) => text.startsWith('critical'));
  expect(critical('pager')).toEqual(critical('mail'));
}
