import { isRunning, viewCluster } from '../model/cluster-view.ts';
import { instanceName } from '../model/index-of-instances.ts';
import { selfStoppedInstances } from '../model/instances.ts';
import { currentList } from '../model/known-list.ts';
import { type LxdFacts, lxdFacts } from '../sources/lxd/facts.ts';
import { type Check, type CheckInput, checkTargetsOf, defineCheck, type FindOnTarget } from './check.ts';
import { type Fault, memberSuffix, ofMember, plural } from './finding.ts';
import { instanceId } from './instances.ts';
import { poolFields } from './members.ts';
import { thingId } from './things.ts';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

const percent = (ratio: number): string => `${Math.floor(100 * ratio)} %`;

// Both define checks of all LXD targets. They differ in the part of the cluster that the findings belong to.
const checkMembers = checkTargetsOf(lxdFacts, 'members');
const checkInstances = checkTargetsOf(lxdFacts, 'instances');

/** Checks that compare values of LXD and Incus with a threshold. */
export const lxdLimitChecks: readonly Check[] = [
  checkMembers({ name: 'MemberMemoryFull' }, ({ host }, { limits }) => {
    if (host?.memoryUsedBytes === undefined) return [];
    const { member, memoryTotalBytes, memoryUsedBytes } = host;
    const ratio = memoryUsedBytes / memoryTotalBytes;
    if (ratio <= limits.MemberMemoryFull) return [];
    const text = `${member} has ${percent(ratio)} of its memory in use`;
    return [{ state: 'degraded', thing: thingId('server', member), name: member, member, text }];
  }),
  defineCheck(
    {
      name: 'MemberClockOff',
      part: 'members',
      needs: { source: lxdFacts, collectors: ['hosts'], subject: 'the state of the hosts' },
    },
    findWrongClocks,
  ),
  checkMembers({ name: 'StoragePoolNearlyFull' }, findFullPools('StoragePoolNearlyFull')),
  checkMembers({ name: 'StoragePoolFull' }, findFullPools('StoragePoolFull')),
  checkMembers({ name: 'CertificateExpiring' }, (lxd, input) =>
    describeCertificates(lxd, input)
      .filter(({ daysLeft, isAutoRenewed }) => daysLeft < input.limits.CertificateExpiring && !isAutoRenewed)
      // CertificateExpiresSoon also reports urgent certificates. Make that finding the cause of this one.
      .map(({ fault, isUrgent }) => (isUrgent ? { ...fault, possibleCauses: [fault.thing] } : fault)),
  ),
  checkMembers({ name: 'CertificateExpiresSoon' }, (lxd, input) =>
    describeCertificates(lxd, input).flatMap(({ fault, isUrgent }) => (isUrgent ? [fault] : [])),
  ),
  checkMembers({ name: 'OperationHangs' }, ({ operations = [] }, { limits, nowMs }) =>
    operations.flatMap(({ description, member, startedAt }) => {
      const hours = (nowMs - startedAt * 1000) / HOUR_MS;
      if (isInteractive(description) || hours <= limits.OperationHangs) return [];
      return [
        {
          state: 'degraded',
          thing: thingId('operation', member, description),
          name: description,
          ...ofMember(member),
          sinceMs: startedAt * 1000,
          text: `the operation "${description}"${memberSuffix(member)} has run for ${Math.floor(hours)} hours`,
        },
      ];
    }),
  ),
  checkMembers({ name: 'ServerWarningActive' }, ({ warnings = [] }, input) =>
    warnings
      .filter(({ type }) => !ignoredWarnings.test(type))
      .map(({ member, type }) => ({
        state: 'degraded',
        thing: thingId('warning', member, type),
        name: type,
        ...ofMember(member),
        text: `the server reports a warning${memberSuffix(member)}: ${type}`,
        possibleCauses: findWarningCauses(type, member, input),
      })),
  ),
  checkInstances({ name: 'ImagesNotUpdated' }, ({ imageUpdates = [] }, { limits, nowMs }) =>
    imageUpdates
      .map(({ at, project }) => ({ project, days: (nowMs - at * 1000) / DAY_MS }))
      .filter(({ days }) => days > limits.ImagesNotUpdated)
      .map(({ days, project }) => ({
        state: 'info',
        thing: thingId('project', project, 'images'),
        name: project,
        text: `images of project ${project} have not been updated for ${Math.floor(days)} days`,
      })),
  ),
  checkInstances({ name: 'ProjectQuotaNear' }, ({ projectUse = [] }, { limits }) =>
    projectUse
      .filter(({ usedRatio }) => usedRatio > limits.ProjectQuotaNear)
      .map(({ project, resource, usedRatio }) => ({
        state: 'info',
        thing: thingId('project', project, resource),
        name: `${resource} of ${project}`,
        text: `project ${project} uses ${percent(usedRatio)} of its limit of ${resource}`,
      })),
  ),
  checkInstances({ name: 'SnapshotOverdue' }, ({ snapshotDeadlines = [] }, { nowMs }) =>
    snapshotDeadlines
      .filter(({ deadline }) => nowMs > deadline * 1000)
      .map(({ deadline, member, name, pool, project }) => ({
        thing:
          pool === undefined ? instanceId({ name, project }) : thingId('volume', member ?? '', pool, project, name),
        state: 'degraded',
        name: `${project}/${name}`,
        plural: 'snapshots are overdue',
        ...ofMember(member),
        text: `the snapshots of ${project}/${name} are overdue`,
        sinceMs: deadline * 1000,
      })),
  ),
  defineCheck({ name: 'InstanceEndedByItself', part: 'instances' }, ({ facts }) =>
    selfStoppedInstances(viewCluster(facts)).map((instance) => ({
      state: 'degraded',
      thing: instanceId(instance),
      name: instanceName(instance),
      text: `${instanceName(instance)} has stopped by itself`,
      ...ofMember(instance.member),
    })),
  ),
  defineCheck({ name: 'InstanceDiskNearlyFull', part: 'instances' }, findFullDisks),
];

/** Returns the ids of the things whose faults may have caused an LXD or Incus warning on the member. */
function findWarningCauses(type: string, member: string, input: CheckInput): readonly string[] {
  const { facts } = input;
  if (type === 'Storage pool unavailable')
    return currentList(facts, lxdFacts, 'failedPools')
      .filter((pool) => (pool.member ?? member) === member)
      .map((pool) => poolFields(pool).thing);
  if (type === 'Network unavailable')
    return [
      ...currentList(facts, lxdFacts, 'networks')
        .filter(({ up }) => up === false)
        .map(({ name, project }) => thingId('network', project, name)),
      ...currentList(facts, lxdFacts, 'failedNetworks')
        .filter((network) => network.member === member)
        .map(({ name, project }) => thingId('network', project, name, member)),
    ];
  // "Failed to autostart instance" or "Failed autostarting instance"
  if (type.includes('autostart'))
    return (viewCluster(facts).instances ?? [])
      .filter((instance) => instance.member === member && !isRunning(instance))
      .map(instanceId);
  // The warning can name a healthy member if the leader has the wrong clock, so any wrong clock explains it.
  return type.startsWith('Time skew') ? findWrongClocks(input).map(({ thing }) => thing) : [];
}

/** Commands and consoles run for as long as a user keeps them open. */
const isInteractive = (description: string): boolean => ['Executing command', 'Showing console'].includes(description);

/**
 * Warnings about missing features of the kernel, the host or dnsmasq. Offline members are also ignored here, because
 * MemberOffline reports them.
 */
const ignoredWarnings =
  /CGroup|AppArmor|^SELinux|netfilter|^Missing virtiofsd$|^IPv6 networks|^Instance type not operational$|^Offline cluster member$/;

/** Compares each clock with the median of all members, because rackwatch's own clock can be wrong as well. */
export function findWrongClocks({ facts, limits }: CheckInput): readonly Fault[] {
  const clocks = facts.of(lxdFacts).flatMap(({ facts: { clock }, up }) => (up && clock ? [clock] : []));
  const sorted = clocks.map(({ offsetSeconds }) => offsetSeconds).toSorted((a, b) => a - b);
  const [low = 0, high = 0] = [sorted[Math.floor((sorted.length - 1) / 2)], sorted[Math.floor(sorted.length / 2)]];
  return clocks.flatMap(({ member, offsetSeconds }): Fault[] => {
    const deviation = Math.abs(offsetSeconds - (low + high) / 2);
    if (deviation <= limits.MemberClockOff) return [];
    const text = `the clock of ${member} is ${Math.round(deviation)} s off`;
    return [{ state: 'degraded', thing: thingId('server', member), name: member, member, text }];
  });
}

/** Excludes pools on Ceph, which the storage checks cover. */
function findFullPools(alert: 'StoragePoolNearlyFull' | 'StoragePoolFull'): FindOnTarget<LxdFacts> {
  return ({ poolUse = [] }, { limits }) =>
    poolUse
      .filter(({ driver, usedRatio }) => !driver.startsWith('ceph') && usedRatio > limits[alert])
      .map((pool) => {
        // Drops `dependsOn`, because a member that is down or in maintenance is not the cause of a full pool.
        const { dependsOn: _, ...fields } = poolFields(pool);
        // If StoragePoolFull reports the same pool, make that finding the cause of this one.
        const isAlsoFull = alert === 'StoragePoolNearlyFull' && pool.usedRatio > limits.StoragePoolFull;
        return {
          ...fields,
          state: alert === 'StoragePoolFull' ? 'broken' : 'degraded',
          text: `the storage pool ${fields.name} is ${percent(pool.usedRatio)} full`,
          ...(isAlsoFull ? { possibleCauses: [fields.thing] } : {}),
        };
      });
}

/** Without these certificates, members cannot connect to each other, or rackwatch cannot connect to them. */
const criticalCertificateKinds: readonly string[] = ['cluster', 'own', 'server'];

/** Prepares a fault for every certificate. The callers select the certificates that expire soon. */
const describeCertificates = ({ certificates = [] }: Partial<LxdFacts>, { limits, nowMs }: CheckInput) =>
  certificates.map(({ expiresAt, fingerprint, kind, name }) => {
    const daysLeft = (expiresAt * 1000 - nowMs) / DAY_MS;
    const isUrgent = criticalCertificateKinds.includes(kind) && daysLeft < limits.CertificateExpiresSoon;
    // The server renews ACME certificates at least 18 days before they expire, so at 14 days the renewal has failed.
    const isAutoRenewed = kind === 'cluster' && name === 'acme' && daysLeft > 14;
    const title = name ? `${kind} ${name}` : kind;
    const expiry = daysLeft < 0 ? 'has expired' : `expires in ${plural(Math.floor(daysLeft), 'day')}`;
    const fault: Fault = {
      state: isUrgent ? 'broken' : 'degraded',
      thing: thingId('certificate', kind, name, fingerprint),
      name: title,
      text: `the certificate ${title} ${expiry}`,
    };
    return { daysLeft, isAutoRenewed, isUrgent, fault };
  });

/**
 * Reports the fullest file system of each instance. Skips file systems that span a whole storage pool, which
 * StoragePoolNearlyFull reports. Disk devices only count if the kernel does not report the size of `/`.
 */
function findFullDisks({ facts, limits }: CheckInput): readonly Fault[] {
  const filesystems = currentList(facts, lxdFacts, 'filesystems').filter(({ hasPoolSize }) => !hasPoolSize);
  const withRootSize = new Set(filesystems.filter(({ mountOrDevice }) => mountOrDevice === '/').map(instanceName));
  const disks = currentList(facts, lxdFacts, 'disks').filter((disk) => !withRootSize.has(instanceName(disk)));
  const full = [...filesystems, ...disks].filter(({ usedRatio }) => usedRatio > limits.InstanceDiskNearlyFull);
  const fullest = new Map(full.toSorted((a, b) => a.usedRatio - b.usedRatio).map((disk) => [instanceName(disk), disk]));
  return [...fullest].map(([name, disk]) => ({
    state: 'degraded',
    thing: instanceId(disk),
    name,
    plural: 'instances have a nearly full disk',
    text: `${disk.mountOrDevice} of ${name} is ${percent(disk.usedRatio)} full`,
  }));
}
