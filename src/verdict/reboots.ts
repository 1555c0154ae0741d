import type { CheckInput } from '../checks/framework/check.ts';
import { type DatedFinding, isAbsence } from '../checks/framework/finding.ts';
import { faultsByName } from '../checks/index.ts';
import type { FactsView } from '../engine/insight.ts';
import { viewCluster } from '../model/cluster-view.ts';
import { isAway } from '../model/instances/established/stopped-instances.ts';
import { instancesByName } from '../model/instances/index-of-instances.ts';
import { isLeftByServer } from '../model/instances/instances.ts';
import { thingId } from '../model/things.ts';
import { timing } from '../model/timing.ts';
import type { Outage } from './outages/outage.ts';

/* A reboot hides older faults without repairing them. If their alerts and outages ended, they would notify again. */

/** Whether the finding is about an instance that its server has yet to start. */
export function awaitsAutostart({ mayBeRequested, name }: DatedFinding, facts: FactsView): boolean {
  const instance = mayBeRequested ? instancesByName(facts).get(name) : undefined;
  return instance !== undefined && isLeftByServer(instance) && !isAway(instance.member, viewCluster(facts));
}

/** The findings that show a server shutting down, being away, or starting its instances. */
export const listRebootFindings = (
  findings: readonly DatedFinding[],
  { facts, nowMs }: Pick<CheckInput, 'facts' | 'nowMs'>,
): readonly DatedFinding[] =>
  findings.filter(
    (finding) =>
      (finding.silence || (isAbsence(finding) && finding.planned !== 'running') || awaitsAutostart(finding, facts)) &&
      nowMs - finding.sinceMs < timing.reboot.max,
  );

/** Returns a test of whether a reboot keeps rackwatch from seeing the older fault of an alert. */
export function prepareAlertRebootTest(
  findings: readonly DatedFinding[],
  input: CheckInput,
): (old: DatedFinding) => boolean {
  const rebootFindings = listRebootFindings(findings, input);
  if (rebootFindings.length === 0) return () => false;
  const absent = new Set(rebootFindings.map(({ thing }) => thing));
  const isSilent = rebootFindings.some(({ silence }) => silence);
  const unread = findings.filter(({ cause, oldEvidence }) => oldEvidence || (cause && absent.has(cause.thing)));
  const things = new Set(unread.map(({ thing }) => thing));
  return ({ member = '', subject: { keys, kind }, thing }) => {
    if (kind === 'server' || kind === 'target') return false;
    if (things.has(thing)) return true;
    const hosts = [thingId('server', member), thingId('instance', ...keys.slice(0, 2))];
    return (kind === 'instance' || kind === 'nic') && (isSilent || hosts.some((id) => absent.has(id)));
  };
}

/** Returns a test of whether a later reboot hides the triggers of an outage of instances, which is then not repaired. */
export const prepareOutageRebootTest =
  (rebootFindings: readonly DatedFinding[], { facts }: CheckInput) =>
  ({ absence, lost, sinceMs, texts }: Outage): boolean => {
    const part = faultsByName.get(texts.check)?.check?.part;
    if (absence || lost.size === 0 || (part !== 'instances' && part !== 'services')) return false;
    const later = rebootFindings.filter((finding) => finding.sinceMs > sinceMs);
    if (later.some(({ silence }) => silence)) return true;
    const away = new Set(later.map(({ name }) => name));
    return [...lost].every((name) => away.has(name) || away.has(instancesByName(facts).get(name)?.member ?? ''));
  };
