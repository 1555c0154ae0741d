import { sourcesOf } from '../../../checks/framework/alert-inputs.ts';
import type { CheckInput } from '../../../checks/framework/check.ts';
import { describeExceptions } from '../../../checks/framework/describe-exceptions.ts';
import { enumerate } from '../../../checks/framework/finding.ts';
import { faults as allFaults } from '../../../checks/index.ts';
import { instanceName, knownInstances } from '../../../model/instances/index-of-instances.ts';
import { probesOnlyInternet } from '../../../model/probes/internet.ts';
import { alertingPrograms } from '../../../model/watching/delivery.ts';
import { describeUnreadHardware } from '../../../model/watching/not-verified/servers.ts';
import type { InstanceFacts } from '../../../sources/lxd/facts.ts';
import type { FaultIndex } from '../../findings/fault-index.ts';
import { applies, enumerateAll, hasSource, type NotVerifiedItem, toItem } from './item.ts';

/* What the operator's setup leaves out: delivery, faults that are switched off, and whole sources. */

export function listUnprovedDelivery({ delivery }: CheckInput): readonly NotVerifiedItem[] {
  const item = (reason: string, remedy: string) => [
    { source: 'rackwatch', subject: 'whether notifications can arrive', reason, remedy, alerts: [] },
  ];
  if (delivery?.alertmanager === 'unknown')
    return item(
      delivery.reason ?? '',
      'run Prometheus and Alertmanager with the current files of `rackwatch configure`, and check `links.alertmanager` and its login',
    );
  if (delivery?.scrapes === 'unknown')
    return item('only the running rackwatch knows whether Prometheus scrapes it', 'start rackwatch');
  if (delivery?.scrapes === 'waiting' || (delivery?.scrapes === 'works' && delivery.alertmanager === 'waiting'))
    return item('Prometheus or Alertmanager does not work yet, as just after a start', 'wait three minutes');
  return [];
}

const filesWithDigest = {
  alertmanager: { title: 'Alertmanager', file: 'alertmanager.yml' },
  prometheus: { title: 'Prometheus', file: 'rules/rackwatch.yml' },
};

export function listEditedFiles({ runningFiles }: CheckInput): readonly NotVerifiedItem[] {
  if (!runningFiles) return [];
  return alertingPrograms
    .filter((program) => runningFiles[program] === 'unverified')
    .map((program) => {
      const { file, title } = filesWithDigest[program];
      return {
        source: 'rackwatch',
        subject: `whether ${title} has the current settings`,
        reason: `you have edited \`${file}\`, and the loaded version lacks the digest of the current configuration`,
        remedy: `move \`${file}\` away, run \`${runningFiles.command}\`, and repeat your edits in the new file`,
        alerts: [],
      };
    });
}

export function listFaultsSwitchedOff({ limits }: CheckInput): readonly NotVerifiedItem[] {
  const faults = allFaults.filter(({ name }) => limits.isOff(name));
  if (faults.length === 0) return [];
  const subject = enumerateAll(faults.map(({ name }) => `\`${name}\``));
  const pronoun = faults.length > 1 ? 'them' : 'it';
  const remedy = `remove ${pronoun} from \`limits\`, and run \`rackwatch configure\``;
  return [
    toItem({ source: 'rackwatch', subject, reason: `the configuration switches ${pronoun} off`, remedy }, faults),
  ];
}

export function listExceptions({ facts, limits }: CheckInput): readonly NotVerifiedItem[] {
  const hasOne = (instance: InstanceFacts) =>
    describeExceptions(instance, limits).some(({ status }) => status === 'applies');
  const names = knownInstances(facts)?.filter(hasOne).map(instanceName) ?? [];
  if (names.length === 0) return [];
  const subject = `some faults of ${enumerate(names)}`;
  const reason = 'keys below `user.rackwatch.` excuse them';
  return [
    { source: 'rackwatch', subject, reason, remedy: 'remove the keys that the page of the instance lists', alerts: [] },
  ];
}

/** Every cluster has servers, hardware and services. `layers` names the other sources that it needs. */
const listBasicSources = ({ facts }: CheckInput) => [
  { source: 'lxd', subject: 'the servers and their instances', remedy: 'configure `sources.lxd` or `sources.incus`' },
  {
    source: 'bmc',
    subject: `the hardware: ${describeUnreadHardware(facts)}`,
    remedy: 'configure `sources.bmc` with `rackwatch init --bmc RANGE`, if there is a BMC',
  },
  {
    source: 'probes',
    subject: 'whether clients can use the services',
    remedy: 'configure `sources.probes`, such as `{ derived: true, targets: [URL] }`',
    // The source is configured, but doesn't cover the subject.
    partialReason: probesOnlyInternet(facts) ? 'no probe tests a service' : undefined,
  },
];

export function listAbsentSources(input: CheckInput, index: FaultIndex): readonly NotVerifiedItem[] {
  const isAbsent = (source: string) => sourcesOf(source).every((name) => input.setup?.absentSources.includes(name));
  return listBasicSources(input).flatMap(({ partialReason, ...basic }) => {
    const reason = isAbsent(basic.source) ? 'this needs its own source' : partialReason;
    if (reason === undefined) return [];
    const faults = index.ofSource(basic.source).filter((fault) => !hasSource(fault, input) && applies(fault, input));
    return toItem({ ...basic, reason }, faults);
  });
}
