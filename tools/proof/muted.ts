import { alerts, alertsInMaintenance, isMuted } from '../../test/alerts/shipped.ts';

/** Number of kinds of alert that the inhibition rules of `alertmanager.yml` mute while this alert fires. */
export function countMutedKinds(name: string): number {
  const { absent, ...labels } = alerts.find(({ alert }) => alert === name)?.labels ?? {};
  const source = { ...labels, alertname: name, ...(absent && { member: 'abydos', absent: 'abydos' }) };
  const muted = alertsInMaintenance.filter((target) => target['alertname'] !== name && isMuted(target, source));
  return new Set(muted.map(({ alertname }) => alertname)).size;
}

/** Updates `mutes 60 kinds of alert` in the descriptions of a rule file or its tests. */
export function updateMutedKinds(text: string): string {
  let name = '';
  const lines = text.split('\n').map((line) => {
    name = /\b(?:alert|alertname): (\w+)$/.exec(line)?.[1] ?? name;
    return line.replace(/(?<= mutes )\d+(?= kinds of alert)/, () => String(countMutedKinds(name)));
  });
  return lines.join('\n');
}
