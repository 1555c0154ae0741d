import type { FaultName } from '../../engine/fault-names.ts';
import type { InputName } from '../../model/watching/not-verified/item.ts';
import type { Applies } from './applies.ts';
import type { Check, CheckInput } from './check.ts';
import type { DelayRule } from './delay-rules.ts';
import { type DatedFinding, type Finding, type Labels, labelSetsOf } from './finding.ts';
import type { Limit } from './limit.ts';

/** All that rackwatch knows about one kind of fault. */
export interface FaultDefinition {
  /** Name of the alert and of the check: `BmcPsuFailed`. */
  readonly name: FaultName;
  /** What the owner has to do about its findings: `Replace the disk(s) NAME`. Each fault with a check has one. */
  readonly action?: string;
  /**
   * The command for `action`: `lxc start NAME`. A word in capitals stands for that label of the finding. `lxc` becomes
   * the client of the server, and gets the project. `--target MEMBER` is left out where it doesn't apply. Join several
   * commands with `;` or `&&`. A function returns the whole command, quoted for a shell (see `choosePattern`).
   */
  readonly command?: string | ((finding: Finding, input: CheckInput) => string | undefined);
  /**
   * Replaces the text of its findings in titles that must last, as those of outages: `NAME is nearly full`. Required if
   * that text has a measured value, or words of the monitored system other than names.
   */
  readonly stableText?: string;
  /** By hint, its form for a card with several findings. */
  readonly pluralHints?: ReadonlyMap<string | undefined, string>;
  /** The first of its `details` is the server's error, which the outage notification quotes. */
  readonly quotesError?: true;
  /** Plain words for "What is not monitored": `full system disks`. Faults without them are counted there. */
  readonly subject?: string;
  /** By default, a fault applies if its source is configured. */
  readonly applies?: Applies;
  /** The fault is listed as not monitored while one of these is missing. */
  readonly inputs?: readonly InputName[];
  /** Metrics that have the facts of its check, and so name its collectors. `lxd_` stands for `incus_` too. */
  readonly metrics?: readonly string[];
  /** The collectors of its source that it needs, if neither metrics nor `check.needs` show them. */
  readonly collectors?: readonly string[];
  /** For a fault without a check: the check from whose findings `alert.firesFor` selects. */
  readonly judgedAs?: FaultName;
  /** The threshold that `limits:` sets under the name of the fault. */
  readonly limit?: Limit;
  /** Further thresholds, which `limits:` sets as `NAME.KEY`. */
  readonly otherLimits?: Readonly<Record<string, Limit>>;
  /** The reasons for which a finding first waits for its confirmation (settling.ts). */
  readonly delays?: readonly DelayRule[];
  /** Lesser faults of the same thing. This one is their cause, and an acceptance of this one covers them. */
  readonly explains?: FaultName | readonly FaultName[];
  /** Its findings stay for a fixed time after an event, so they don't show that their cause is still there. */
  readonly reportsPastEvents?: true;
  /** Why `limits:` cannot switch it off. */
  readonly isRequiredBecause?: string;
  /** The keys `user.rackwatch.` of an instance, which tenants can set, may switch it off or raise its threshold there. */
  readonly allowsExceptions?: true;
  readonly check?: Check;
  /** For a fault of the monitoring itself that rackwatch cannot see. Prometheus judges it. */
  readonly rule?: RuleDefinition;
  readonly alert: AlertDefinition;
}

/** The rule group of an alert. Except for `hosts`, `insights` and `rackwatch`, it is the name of its source. */
export type AlertGroup =
  | 'bmc'
  | 'ceph'
  | 'dns'
  | 'frr'
  | 'haproxy'
  | 'hosts'
  | 'insights'
  | 'lxd'
  | 'nsd'
  | 'ovn'
  | 'rackwatch'
  | 'switch'
  | 'unbound';

type Duration = readonly [duration: `${number}${'m' | 'h' | 'd'}`, reason: string];

export interface AlertDefinition {
  readonly group: AlertGroup;
  /** Value of the label `component`, by which notifications are grouped: `ceph`. */
  readonly component: string;
  /** With `none`, a fault is only a finding, unless it has `rule` or `isForRouting`. */
  readonly severity: 'critical' | 'warning' | 'info' | 'none';
  /** It fires with the severity `none`, so that users can mute their own alerts with it. */
  readonly isForRouting?: true;
  /** Sources of which the alert needs one, if they follow neither from `group` nor from `component`. */
  readonly sources?: readonly string[];
  /** How long the check itself waits before `for` begins. It only documents the total delay, and changes no behaviour. */
  readonly checkDelayMs?: number;
  /** How long the fault must last before the alert fires. */
  readonly for?: Duration;
  /** How long the alert outlasts its fault. By default `timing.alert.keepFiring`, or not at all with `rule`. */
  readonly keepFiringFor?: Duration;
  /** See "Muted during maintenance" in docs/reference/alerts.md. */
  readonly labels?: {
    /** The label whose value `absent` gets. */
    readonly absent?: 'member' | 'origin' | 'peer';
    readonly maintenance?: 'expected';
  };
  /**
   * The labels that identify the faulty thing; none for a fault of the whole cluster. Without this field, the alert
   * of a check has the labels `check`, `thing`, `name` and `member`, and that of an instance also `project`.
   */
  readonly thingLabels?: readonly string[];
  /** Those that a finding lacks are looked up in `metrics` (alert-labels.ts). */
  readonly otherLabels?: readonly string[];
  /** Selects its findings, if these are not all those of its own check. */
  readonly firesFor?: SelectFindings;
  /** Whether `firesFor` lacks the data to decide on a series. It then stays for as long as its findings do. */
  readonly lacksInput?: (labels: Labels, input: CheckInput) => boolean;
  /** For a fault with `judgedAs`: what it adds to the text of its findings. */
  readonly conclusion?: string;
  /** It depends on what a replica has reached or witnessed, so only the replica that reaches the most targets fires it. */
  readonly isAboutReach?: true;
  /** It is about one process of rackwatch, and keeps the labels `instance` and `job`. */
  readonly isPerReplica?: true;
  /** UID of a dashboard, and the title of its panel that shows the fault. */
  readonly dashboard: readonly [uid: string, panel?: string];
}

export interface RuleDefinition {
  /** PromQL. */
  readonly expr: string;
  /** Lines that explain the expression. */
  readonly comment?: readonly string[];
  /** Templates of Prometheus. */
  readonly summary: string;
  readonly description: string;
}

export type SelectFindings = (findings: readonly DatedFinding[], input: CheckInput) => readonly DatedFinding[];

export const findingsOfChecks =
  (...checks: readonly FaultName[]): SelectFindings =>
  (findings) =>
    findings.filter(({ check }) => checks.includes(check));

export const findingsOfCheck =
  (name: FaultName, isSelected: (finding: DatedFinding) => unknown): SelectFindings =>
  (findings) =>
    findings.filter((finding) => finding.check === name && isSelected(finding));

/** Copies of the findings for other series. `relabel` returns undefined to omit one. */
export const withLabels = (findings: readonly DatedFinding[], relabel: (labels: Labels) => Labels | undefined) =>
  findings.map((finding) => ({
    ...finding,
    labels: labelSetsOf(finding).flatMap<Labels>((labels) => relabel(labels) ?? []),
  }));

export const defineFault = (definition: FaultDefinition): FaultDefinition => definition;

/** Labels of an alert that the absence of its own member can cause. */
export const mutedWithMember = { absent: 'member' } as const;

/** The same for the member in `absent`; without `absent`, for any member. */
export const mutedInMaintenance = { maintenance: 'expected' } as const;

/** Whether Alertmanager ever gets an alert of this name. */
export const hasAlert = ({ alert, rule }: FaultDefinition): boolean =>
  alert.severity !== 'none' || alert.isForRouting === true || rule !== undefined;

export const hasFindings = ({ check, judgedAs }: FaultDefinition): boolean =>
  check !== undefined || judgedAs !== undefined;
