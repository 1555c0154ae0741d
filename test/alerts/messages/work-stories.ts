import type { RackState } from '../../../src/demo/state.ts';
import { cheapLxd } from '../../support/scenarios/setups.ts';
import { cause, crash, repair, start, stop } from './play.ts';
import type { Event } from './recording.ts';
import type { Story } from './stories.ts';

const lxd = { lxd: cheapLxd };
const probed = { ...lxd, probes: {} };
const rack = { ...probed, ceph: {}, ovn: {}, frr: {}, bmc: {}, dns: {}, haproxy: {} };

const plan = (at: number, thing: string, seconds = 7200): Event => [at, (_, demo) => demo.plan(thing, seconds)];
const kill = (member: string) => (state: RackState) => state.kill(member);
const wait = () => undefined;

const LANGARA = 'server.langara';
const MAIL = 'instance.infra.mail';

// biome-ignore format: one line for the events, and one for the mails
export const workStories: readonly Story[] = [
  {
    name: 'what is still broken at the end of the work pages, also after a restart', setup: probed, aftermath: 200,
    events: [plan(0, MAIL, 400), [15, crash('infra/mail')], [200, 'stop'], [230, 'start'], [400, wait]],
    mails: [[400, `critical ${MAIL}`]],
  },
  {
    name: 'a server that is off for planned work, and its return, send nothing', setup: rack,
    events: [plan(0, LANGARA), [15, cause('member-dies')], [1000, repair('member-dies')]],
    mails: [],
  },
  {
    name: 'a second server pages during the work on the first', setup: { ...lxd, ceph: {}, bmc: {} }, aftermath: 200,
    events: [plan(0, LANGARA), [15, kill('langara')], [300, kill('orilla')]],
    mails: [[300, 'critical server.orilla']],
  },
  {
    name: 'a crash elsewhere notifies during the work on a server', setup: lxd, aftermath: 150,
    events: [plan(0, 'server.abydos'), [15, kill('abydos')], [200, crash('ci/registry')]],
    mails: [[200, 'warning instance.ci.registry']],
  },
  {
    name: 'work that is announced after the page ends the outage', setup: lxd,
    events: [[0, kill('langara')], plan(200, LANGARA)],
    mails: [[0, `critical ${LANGARA}`], [200, `planned work ${LANGARA}`]],
  },
  {
    name: 'a blackout during work on everything sends nothing', setup: rack,
    events: [plan(0, 'everything'), [15, kill('abydos')], [15, kill('langara')], [15, kill('orilla')]],
    mails: [],
  },
  {
    name: 'work that is ended just after the repair sends nothing', setup: probed,
    events: [plan(0, MAIL), [15, stop('infra/mail')], [400, start('infra/mail')], plan(450, MAIL, 0)],
    mails: [],
  },
  {
    name: 'the stop of a router for planned work sends nothing', setup: { ...probed, frr: {} }, aftermath: 900,
    events: [plan(0, 'instance.infra.frr1'), [15, stop('infra/frr1')]],
    mails: [],
  },
  {
    name: 'the stop of the last router pages, although each was planned', setup: { ...probed, frr: {} },
    events: [1, 2, 3].flatMap((n): Event[] => [plan(0, `instance.infra.frr${n}`), [100 * n, stop(`infra/frr${n}`)]]),
    mails: [[420, 'critical FrrAllRoutersSilent']],
  },
  {
    name: 'the failure of its server pages during the work on an instance', setup: lxd, aftermath: 150,
    events: [plan(0, 'instance.infra.frr2'), [15, stop('infra/frr2')], [100, kill('langara')]],
    mails: [[100, `critical ${LANGARA}`]],
  },
  {
    name: 'an OSD of another server notifies during the work', setup: { ...lxd, ceph: {} },
    events: [plan(0, 'server.abydos'), [15, cause('osd-fails')]],
    mails: [[315, 'warning CephOsdDown']],
  },
];
