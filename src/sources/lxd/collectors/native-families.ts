/** Rules for the metric families that a member returns at `/1.0/metrics`. `prefix` is `lxd_` or `incus_`. */
export interface NativeRules {
  readonly prefix: string;
  /** Whether the cluster-wide metrics are taken from this member. All members return the same values for them. */
  readonly isClusterMetricsMember: boolean;
  /** Whether only some scrapes include the daemon's own families, as with Incus before 6.18. */
  readonly isIntermittent: boolean;
  /** Whether each member counts only its own operations and warnings (LXD 5.21.3, 6.2 and later). */
  readonly countsByMember: boolean;
}

/** Families that rackwatch exposes itself, once for the whole cluster. */
const replacedFamilies =
  /^(cluster_member(_status|_role|_group)?|storage_pool_(size|used)_bytes|project_(limit|usage))$/;

/** Families about the whole cluster, which every member returns. */
const clusterFamilies = /^(operations_total|warnings_total|project_resources_total)$/;
const countFamilies = /^(operations_total|warnings_total)$/;

/** Families about the daemon. */
const daemonFamilies = /^(go_|(uptime_seconds|operations_total|warnings_total)$)/;

/** IncusOS adds metrics of node_exporter, which concern the host. */
const hostFamilies = /^node_(?!exporter_build_info$|scrape_)/;

/** `of-member` families get the label `member`, `of-cluster` families do not, and `none` families are dropped. */
export type FamilyScope = 'of-member' | 'of-cluster' | 'none';

/**
 * Selects the exposed families, and whether they get the label `member`. Excludes metrics of other processes about
 * themselves (`go_*`, `process_*`, `promhttp_*`), which would be mistaken for those of rackwatch.
 */
export function scopeOfFamily(
  family: string,
  { countsByMember, isIntermittent, isClusterMetricsMember, prefix }: NativeRules,
): FamilyScope {
  if (!family.startsWith(prefix)) return hostFamilies.test(family) ? 'of-member' : 'none';
  const name = family.slice(prefix.length);
  if (replacedFamilies.test(name) || (isIntermittent && daemonFamilies.test(name))) return 'none';
  if (countsByMember && countFamilies.test(name)) return 'of-member';
  if (clusterFamilies.test(name)) return isClusterMetricsMember ? 'of-cluster' : 'none';
  return 'of-member';
}

/** Additional labels of instance families in LXD 5.0 to 6.9 and Incus 6 and 7. */
const instanceLabels: readonly (readonly [RegExp, readonly string[]])[] = [
  [/^cpu_seconds_total$/, ['cpu', 'mode']],
  [/^(disk|network)_/, ['device']],
  [/^filesystem_/, ['device', 'fstype', 'mountpoint']],
  [/^(memory_|(cpu_effective|procs)_total$|(boot_time|time)_seconds$)/, []],
];

/** Since LXD 5.21, virtual machines have the label `state`. */
const commonLabels = ['name', 'project', 'type', 'state'];

/**
 * Returns the allowed labels of an instance family. LXD does not escape label values, so the name of a disk in an
 * instance can add forged labels. Returns undefined for other and unknown families, which allows all labels.
 */
export const allowedLabelsOf =
  (prefix: string) =>
  (family: string): readonly string[] | undefined => {
    if (!family.startsWith(prefix)) return undefined;
    const extraLabels = instanceLabels.find(([families]) => families.test(family.slice(prefix.length)))?.[1];
    return extraLabels && [...commonLabels, ...extraLabels];
  };
