import { enumerate, findingKey, plural } from '../checks/framework/finding.ts';
import { plainText } from '../engine/plain-text.ts';
import { shellWord } from '../engine/shell-word.ts';
import type { ServerResponse } from '../http/responses/servers.ts';
import type { VerdictResponse } from '../http/responses/verdict.ts';
import type { Delivery } from '../model/watching/delivery.ts';
import { formatEnd } from '../verdict/silences/acceptances/until.ts';
import { describeCounts, stateWord } from '../verdict/text/headline.ts';
import { alignColumns } from './layout.ts';

export type Status = VerdictResponse & { readonly servers: readonly ServerResponse[]; readonly delivery?: Delivery };

/** With these limits, the text has at most 24 lines. */
const MAX_INCIDENT_ROWS = 10;
const MAX_NAMES = 5;
const MAX_SERVERS = 6;

export function renderStatus(status: Status, nowMs: number): string {
  const unread = status.layers.filter(({ coverage }) => coverage === 'unread').map(({ title }) => title);
  const notes = [
    ...(unread.length > 0 ? [`Not read: ${plainText(unread.join(', '))}`] : []),
    ...describeAcceptances(status),
  ];
  const work = status.plannedWork?.map((one) => `${plainText(one.name)} until ${formatEnd(one)}`) ?? [];
  if (work.length > 0) notes.push(`Planned work: ${enumerate(work)}`);
  if (status.delivery?.alertmanager === 'unknown') notes.push('Notifications are not verified: see rackwatch doctor');
  const { acceptedOutages } = status;
  const groups = [...status.groups, ...acceptedOutages];
  const prefix = status.state === 'ok' && acceptedOutages.length > 0 ? '' : `${stateWord(status)}: `;
  const only = status.servers.length === 1 ? status.servers[0] : undefined;
  const sections = [
    [`${prefix}${plainText(status.headline)}`, ...(notes.length > 0 ? [notes.join('. ')] : [])],
    renderIncidents(only ? groups.map((group) => ({ ...group, where: undefined })) : groups, nowMs),
    only ? [describeOnlyServer(only)] : renderServers(status.servers),
  ];
  return sections
    .filter((lines) => lines.length > 0)
    .map((lines) => `${lines.join('\n')}\n`)
    .join('\n');
}

function describeAcceptances({ acceptances = [], parts }: Status): readonly string[] {
  const findings = parts.flatMap((part) => part.findings);
  const active = findings.filter(({ acceptedUntilMs, cause }) => acceptedUntilMs !== undefined && !cause).length;
  const keys = new Set(findings.map(({ key }) => key));
  const dormant = acceptances.filter((acceptance) => !keys.has(findingKey(acceptance))).length;
  const counts = [active > 0 && plural(active, 'fault'), dormant > 0 && `${plural(dormant, 'fault')} not active now`];
  return active + dormant > 0 ? [`Accepted: ${counts.filter(Boolean).join(', and ')}`] : [];
}

function renderIncidents(incidents: Status['incidents'], nowMs: number): readonly string[] {
  if (incidents.length === 0) return [];
  const rows: (readonly string[])[] = [];
  let rest = incidents.length;
  for (const incident of incidents) {
    const own = rowsOfIncident(incident, nowMs);
    if (rows.length + own.length > MAX_INCIDENT_ROWS) break;
    rows.push(...own);
    rest--;
  }
  return [
    ...alignColumns([['INCIDENT', 'FOR', 'CAUSE, and its name for: rackwatch accept NAME --until END'], ...rows]),
    ...(rest > 0 ? [`and ${plural(rest, 'more incident')}`] : []),
  ];
}

function rowsOfIncident(incident: Status['incidents'][number], nowMs: number): readonly (readonly string[])[] {
  const { acceptedUntilMs: untilMs, affected, cause, hint, sinceMs, title, where } = incident;
  const age = cause.lastReadAtMs ? ` (last read ${formatAge(nowMs - cause.lastReadAtMs)} ago)` : '';
  const until = untilMs !== undefined && `Accepted until ${formatEnd({ untilMs })}.`;
  const details = [until, where && `On ${where}.`, hint && `${hint}.`, affected && `Affected: ${affected}.`].filter(
    Boolean,
  );
  const lines = [plainText(details.join(' ')), ...namesForAccept(incident)];
  return [
    [until ? 'Accepted' : stateWord(incident), formatAge(nowMs - sinceMs), `${plainText(title)}${age}`],
    ...lines.filter(Boolean).map((line) => ['', '', line]),
  ];
}

function namesForAccept({ causes }: Status['incidents'][number]): readonly string[] {
  const names = causes.slice(0, MAX_NAMES).map(({ check, thing }) => `${shellWord(check)} ${shellWord(thing)}`);
  return causes.length > MAX_NAMES ? [...names, `and ${causes.length - MAX_NAMES} more`] : names;
}

const statusOf = ({ reason, status }: ServerResponse): string => plainText(reason ?? status);

const instancesOf = ({ instances }: ServerResponse): string => (instances ? describeCounts(instances) : 'unknown');

/** No other server can report the status and the instances of a silent one. */
const describeOnlyServer = (server: ServerResponse): string =>
  server.answers
    ? `${plainText(server.name)}: ${statusOf(server)}. Instances: ${instancesOf(server)}.`
    : `${plainText(server.name)}: no answer.`;

/** A large cluster shows the servers with problems first. */
function renderServers(servers: Status['servers']): readonly string[] {
  if (servers.length === 0) return [];
  const isOk = ({ state }: ServerResponse) => state === 'ok';
  const ordered =
    servers.length > MAX_SERVERS ? [...servers.filter((one) => !isOk(one)), ...servers.filter(isOk)] : servers;
  const rows = ordered
    .slice(0, MAX_SERVERS)
    .map((server) => [plainText(server.name), stateWord(server), statusOf(server), instancesOf(server)]);
  const rest = ordered.slice(MAX_SERVERS);
  return [
    ...alignColumns([['SERVER', 'STATE', 'STATUS', 'INSTANCES'], ...rows]),
    ...(rest.length > 0 ? [`and ${plural(rest.length, 'more server')}, ${rest.filter(isOk).length} of them OK`] : []),
  ];
}

function formatAge(ms: number): string {
  const minutes = Math.max(0, Math.floor(ms / 60_000));
  if (minutes < 120) return `${minutes} min`;
  return minutes < 48 * 60 ? `${Math.floor(minutes / 60)} h` : `${Math.floor(minutes / 1440)} d`;
}
