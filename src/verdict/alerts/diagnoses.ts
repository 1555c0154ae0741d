import type { AlertSeries } from '../../checks/framework/alert-series.ts';
import { listAlertSeries } from '../../checks/framework/alert-series.ts';
import { type DatedFinding, titleOf } from '../../checks/framework/finding.ts';
import { plainText } from '../../engine/plain-text.ts';
import type { Incident } from '../incidents/incidents.ts';
import type { Evaluation } from '../records.ts';
import { hintOf } from '../text/description.ts';

/** What the notification of one series of an alert starts with. Each text has only names and words of rackwatch. */
export interface Diagnosis extends Pick<AlertSeries, 'alert' | 'labels'> {
  /** `langara is powered off`. Empty if the alert itself reports the cause, or has several. */
  readonly cause: string;
  /** The first services that clients have lost, and the first instances that have lost something. */
  readonly affected: string;
  readonly hint: string;
  /** Only for a probe: its name with its instances. */
  readonly title?: string;
}

const MAX_LENGTH = 160;

export function listDiagnoses({ input, verdict }: Evaluation): readonly Diagnosis[] {
  if (verdict.incidents.length === 0) return [];
  const incidentOf = new Map(verdict.incidents.flatMap((item) => item.findings.map((finding) => [finding, item])));
  const faults = [...incidentOf.keys()].filter(
    ({ awaitsFirstRead, isUnconfirmed }) => !awaitsFirstRead && !isUnconfirmed,
  );
  // An alert can report a copy of a finding, with other labels.
  const incidentByKey = new Map([...incidentOf].map(([{ key }, incident]) => [key, incident]));
  const series = listAlertSeries(faults, input);
  return series.flatMap(({ alert, findings, labels }) => {
    const silent = findings.find(({ silence }) => silence);
    const ofAlert = findings.filter((item) => (silent ? item === silent : item.check === alert));
    const [finding, ...others] = ofAlert.length > 0 ? ofAlert : findings;
    const incident = finding && incidentByKey.get(finding.key);
    if (!incident) return [];
    const hasOneCause = others.every((other) => incidentByKey.get(other.key) === incident);
    const cause = incident.cause.check === alert || !hasOneCause ? '' : incident.stableWhat;
    // The alerts about a silent cluster have no label that names its servers.
    const texts = textsOf(incident, finding, silent?.text ?? cause);
    return Object.values(texts).some(Boolean) ? [{ alert, labels, ...texts }] : [];
  });
}

function textsOf(incident: Incident, finding: DatedFinding, cause: string): Omit<Diagnosis, 'alert' | 'labels'> {
  const { kind } = finding.subject;
  // Each instance of a dead server has an alert of its own, which need not name the others.
  const isOneOfMany = ['instance', 'nic', 'probe'].includes(kind) && finding.cause !== undefined;
  const texts = {
    cause: plainText(cause, MAX_LENGTH),
    affected: isOneOfMany ? '' : plainText(incident.affected, 2 * MAX_LENGTH),
    hint: plainText(hintOf(incident, finding) ?? '', MAX_LENGTH),
  };
  return kind === 'probe' ? { ...texts, title: plainText(titleOf(finding), MAX_LENGTH) } : texts;
}
