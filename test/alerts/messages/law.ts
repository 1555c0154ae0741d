import type { DatedFinding } from '../../../src/checks/framework/finding.ts';
import { faultsByName } from '../../../src/checks/index.ts';
import { cutsOffNetwork } from '../../../src/model/probes/internet.ts';
import type { Incident } from '../../../src/verdict/incidents/incidents.ts';
import type { Message } from './alertmanager.ts';
import { describeMessage, sentTo } from './play.ts';
import type { Scrape } from './recording.ts';

/* Compares the messages with the red cards of the overview. It knows when faults were caused, and nothing of outages. */

const MAX_DELAY = 75;
const MAX_DELAY_OF_END = 300;
/** The cards of a shorter outage may have a message or not. */
const LASTING = 45;

/** The time from one step of the script to the next. */
export interface Phase {
  readonly from: number;
  readonly to: number;
  readonly isRepair: boolean;
}

const findingsOf = ({ cards }: Pick<Scrape, 'cards'>) => cards.flatMap(({ findings }) => findings);

const hitsMany = ({ affectsAll, state, subject }: DatedFinding) =>
  state === 'broken' && (affectsAll === true || subject.kind === 'server');

const namesOf = ({ findings, losses }: Incident) => [
  ...findings.map(({ thing }) => thing),
  ...losses.map(({ name }) => name),
];

function overlap(a: Incident, b: Incident): boolean {
  const names = new Set(namesOf(a));
  return namesOf(b).some((name) => names.has(name));
}

/** When the page has begun to show lasting news in this phase: a card of its own, a further server, or a fault of everything. */
function findNews(scrapes: readonly Scrape[], { from, isRepair, to }: Phase): Scrape | undefined {
  const last = scrapes.findLast(({ at }) => at < from) ?? { cards: [] };
  const before = findingsOf(last);
  const isKnown = (one: DatedFinding) => before.some(({ thing }) => thing === one.thing);
  const isWorsening = (one: DatedFinding) =>
    hitsMany(one) &&
    !before.some((old) => hitsMany(old) && (old.thing === one.thing || (old.brief ?? 0) === one.brief));
  // A repair can reveal another cause, for clients that have had no service in between.
  const isRevealed = (card: Incident) => isRepair && last.cards.some((old) => overlap(old, card));
  const isNews = (card: Incident) =>
    !isRevealed(card) && (!card.findings.some(isKnown) || card.findings.some(isWorsening));
  const own = scrapes.filter(({ at }) => at >= from && at < to);
  return own.find(({ at }, index) => {
    const end = own.findIndex((later) => later.at >= at + LASTING);
    return end > 0 && own.slice(index, end + 1).every(({ cards }) => cards.some(isNews));
  });
}

function judgeAlarms(scrapes: readonly Scrape[], phase: Phase, alarms: readonly Message[]): string | undefined {
  const news = findNews(scrapes, phase);
  const own = alarms.filter(({ at }) => at >= phase.from && at < phase.to);
  // A slow check can turn the page red just before the next step.
  const mayHaveNews =
    !phase.isRepair || findNews(scrapes, { from: phase.from - MAX_DELAY, to: phase.to, isRepair: false });
  if (own.length > (mayHaveNews ? 1 : 0)) return `too many messages after ${phase.from} s`;
  if (news && !own.some(({ at }) => at > news.at && at <= news.at + MAX_DELAY))
    return `no message in time for the news at ${news.at} s`;
  return undefined;
}

function isCritical({ findings, losses }: Incident): boolean {
  const lost = losses.filter(({ condition }) => condition === 'down');
  return (
    lost.some(({ kind }) => kind === 'probe') ||
    lost.filter(({ kind }) => kind === 'instance').length > 1 ||
    findings.some(cutsOffNetwork) ||
    findings.some((one) => hitsMany(one) || faultsByName.get(one.check)?.alert.severity === 'critical')
  );
}

function judgeOutage(scrapes: readonly Scrape[], alarm: Message, mails: readonly Message[]): string | undefined {
  const { outage = '', severity } = alarm.news[0] ?? {};
  const hasThing = ({ findings }: Incident) => findings.some(({ thing }) => thing === outage);
  const card = scrapes.findLast(({ at }) => at <= alarm.at)?.cards.find(hasThing);
  if (!card) return `${outage} is on no red card`;
  if (isCritical(card) !== (severity === 'critical')) return `${outage} must not be ${severity}`;
  const end = mails.find(({ at, resolved }) => at > alarm.at && resolved[0]?.['outage'] === outage);
  if (!end || end.firing.length > 0) return `${outage} has no end`;
  if (end.resolved[0]?.['end_reason'] !== 'repaired') return `the repair of ${outage} is not called one`;
  const later = scrapes.filter(({ at }) => at > alarm.at);
  if (later.every(({ at, cards }) => at > end.at || cards.some(hasThing))) return `${outage} is resolved too early`;
  const gone =
    later[1 + later.findLastIndex(({ at, cards }) => at < end.at && cards.some((one) => overlap(one, card)))];
  return gone && end.at > gone.at + MAX_DELAY_OF_END - 15 ? `${outage} is resolved too late` : undefined;
}

/** The ways in which the messages differ from the page. */
export function listViolations(scrapes: readonly Scrape[], phases: readonly Phase[], messages: readonly Message[]) {
  const isOutage = ({ firing, resolved }: Message) => (firing[0] ?? resolved[0])?.['alertname'] === 'Outage';
  const mails = sentTo('mail', messages).filter(isOutage);
  const alarms = mails.filter(({ news }) => news.length > 0);
  const reported = new Set<string | undefined>(scrapes.flatMap(findingsOf).map(({ check }) => check));
  const repeats = ({ news }: Message) =>
    news.some(({ alertname, severity }) => reported.has(alertname) || (severity === 'critical' && alarms.length > 0));
  const pages = sentTo('pager', messages).filter(isOutage);
  const criticalCount = alarms.filter(({ news }) => news[0]?.['severity'] === 'critical').length;
  const openAt = (at: number) =>
    mails.filter((mail) => mail.at <= at).reduce((sum, { news, resolved }) => sum + news.length - resolved.length, 0);
  const isLongRed = ({ at }: Scrape) =>
    scrapes.every((other) => other.cards.length > 0 || other.at > at || other.at < at - 2 * MAX_DELAY);
  return [
    ...phases.map((phase) => judgeAlarms(scrapes, phase, alarms)),
    ...alarms.map((alarm) => judgeOutage(scrapes, alarm, mails)),
    ...messages.filter((one) => !isOutage(one) && repeats(one)).map((one) => `also sent: ${describeMessage(one)}`),
    scrapes.some((one) => isLongRed(one) && openAt(one.at) === 0) && 'the page is red while all outages are resolved',
    pages.length !== 2 * criticalCount && `${pages.length} messages to the pager for ${criticalCount} critical outages`,
  ].filter(Boolean);
}
