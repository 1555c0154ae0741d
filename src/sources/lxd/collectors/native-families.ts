/** Rules for the metric families that a member returns at `/1.0/metrics`. `prefix` is `lxd_` or `incus_`. */
export interface NativeRules {
  readonly prefix: string;
  /** Whether the cluster-wide metrics are taken from this member. All members return the same values for them. */
  readonly isClusterMetricsMember: boolean;
  /** Whether some responses lack the daemon's own metric families, as with Incus before 6.18. */
  readonly daemonMetricsHaveGaps: boolean;
  /** Whether each member counts only its own operations and warnings (LXD 5.21.3, 6.2 and later). */
  readonly countsByMember: boolean;
}

/** Families that rackwatch exposes itself, once for the whole cluster. */
const replacedFamilies =
  /^(cluster_member(_status|_role|_group)?|storage_pool_(size|used)_bytes|project_(limit|usage))$/;

/** Families about the whole cluster, which every member returns. */
const clusterFamilies = /^(operations_total|warnings_total|project_resources_total)$/;
const operationAndWarningFamilies = /^(operations_total|warnings_total)$/;

const daemonFamilies = /^(go_|(uptime_seconds|operations_total|warnings_total)$)/;

/** Host metrics that IncusOS adds from node_exporter. */
const hostFamilies = /^node_(?!exporter_build_info$|scrape_)/;

/** A family is exposed with the label `member` ('member'), exposed without it ('cluster'), or dropped ('none'). */
export type FamilyScope = 'member' | 'cluster' | 'none';

/**
 * Drops the runtime metrics of other processes (`go_*`, `process_*`, `promhttp_*`), because they would be mistaken for
 * those of rackwatch.
 */
export function scopeOfFamily(
  family: string,
  { countsByMember, daemonMetricsHaveGaps, isClusterMetricsMember, prefix }: NativeRules,
): FamilyScope {
  if (!family.startsWith(prefix)) return hostFamilies.test(family) ? 'member' : 'none';
  const name = family.slice(prefix.length);
  if (replacedFamilies.test(name) || (daemonMetricsHaveGaps && daemonFamilies.test(name))) return 'none';
  if (countsByMember && operationAndWarningFamilies.test(name)) return 'member';
  if (clusterFamilies.test(name)) return isClusterMetricsMember ? 'cluster' : 'none';
  return 'member';
}

/** Additional labels of instance families in LXD 5.0 to 6.9 and Incus 6 and 7. */
const extraLabelsByFamily: readonly (readonly [RegExp, readonly string[]])[] = [
  [/^cpu_seconds_total$/, ['cpu', 'mode']],
  [/^(disk|network)_/, ['device']],
  [/^filesystem_/, ['device', 'fstype', 'mountpoint']],
  [/^(memory_|(cpu_effective|procs)_total$|(boot_time|time)_seconds$)/, []],
];

/** Since LXD 5.21, virtual machines have the label `state`. */
const commonLabels = ['name', 'project', 'type', 'state'];

/**
 * Returns the allowed labels of an instance family. LXD does not escape label values, so the name of a disk in an
 * instance can inject labels. Returns undefined for all other families, which means that any label is allowed.
 */
export const allowedLabelsOf =
  (prefix: string) =>
  (family: string): readonly string[] | undefined => {
    if (!family.startsWith(prefix)) return undefined;
    const extraLabels = extraLabelsByFamily.find(([families]) => families.test(family.slice(prefix.length)))?.[1];
    return extraLabels && [...commonLabels, ...extraLabels];
  };
