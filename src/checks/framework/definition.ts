import type { FaultName } from '../../engine/fault-names.ts';
import type { InputName } from '../../model/watching/not-verified/item.ts';
import type { Applies } from './applies.ts';
import type { Check, CheckInput } from './check.ts';
import type { DelayRule } from './delay-rules.ts';
import { type DatedFinding, type Finding, type Labels, labelSetsOf } from './finding.ts';
import type { Limit } from './template.ts';
import { type Comment, cluster, type Text, template } from './template.ts';

/** All that rackwatch and Prometheus know about one kind of fault. */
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
   * Replaces the text of its findings in labels: `NAME is nearly full`. Required if that text has a measured value, or
   * words of the monitored system other than names.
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
  /** Alerts on rates, trends and the monitoring itself have no check. */
  readonly check?: Check;
  readonly alert: AlertDefinition;
}

/** Users list the files in their configuration, so do not add new ones. */
export type RuleFileName =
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

/** The reason becomes a comment in the rule file. */
type Duration = readonly [duration: `${number}${'m' | 'h' | 'd'}`, reason: string];

export interface AlertDefinition {
  readonly file: RuleFileName;
  /** Value of the label `component`, by which notifications are grouped: `ceph`. */
  readonly component: string;
  readonly severity: 'critical' | 'warning' | 'info' | 'none';
  /** Sources of which the alert needs one, if they follow neither from `file` nor from `component`. */
  readonly sources?: readonly string[];
  readonly comment?: Comment;
  /** Only for what no check sees: rates, trends, the monitoring itself, and the series of other scrape targets. */
  readonly expr?: Text;
  /** How long the check itself waits before `for` begins. It only documents the total delay, and changes no behaviour. */
  readonly checkDelayMs?: number;
  /** How long the fault must last before the alert fires. */
  readonly for?: Duration;
  /** By default three minutes after a finding, and five for an alert without findings. */
  readonly keepFiringFor?: Duration | false;
  /** See "Muted during maintenance" in alerts/README.md. A template in `severity` makes the field above its maximum. */
  readonly labels?: {
    readonly severity?: string;
    readonly absent?: string;
    readonly scope?: 'member';
    readonly maintenance?: 'expected';
    readonly service?: Text;
    readonly instance?: Text;
  };
  /**
   * The labels that identify the faulty thing; none for a fault of the whole cluster. Without this field, the alert
   * of a check has the labels `check`, `thing`, `name` and `member`.
   */
  readonly thingLabels?: readonly string[];
  /** Those that a finding lacks are looked up in `metrics` (alert-labels.ts). */
  readonly otherLabels?: readonly string[];
  /** Selects its findings, if these are not all those of its own check. */
  readonly firesFor?: SelectFindings;
  /** Whether `firesFor` lacks the data to decide on a series. It then stays for as long as its findings do. */
  readonly lacksInput?: (labels: Labels, input: CheckInput) => boolean;
  /** Findings of other checks whose acceptance covers its PromQL. Default: `firesFor`. */
  readonly reports?: SelectFindings;
  /**
   * An alert of the same file and `thingLabels` that covers this one's PromQL while it fires. Unlike an inhibition rule,
   * this restarts `for` when that alert ends, so a rate that falls slowly after the repair sends nothing.
   */
  readonly coveredBy?: FaultName;
  /** It follows from a missing answer, so it does not fire for a replica that reaches less than another one. */
  readonly isAboutReach?: true;
  /** It is about one process of rackwatch, and keeps the labels `instance` and `job`. */
  readonly isPerReplica?: true;
  readonly summary: Text;
  /** The effect on users, and the first step of the repair. */
  readonly description: Text;
  /** Whether notifications start with the state of the cluster. True by default. */
  readonly hasVerdict?: false;
  /** UID of a dashboard, and the title of its panel that shows the fault. */
  readonly dashboard: readonly [uid: string, panel?: string];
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

/** Labels of an alert that the absence of its own member can cause, for silences and inhibition rules. */
export const mutedWithMember = { absent: '{{ $labels.member }}', scope: 'member' } as const;

/** The same for the member in `absent`; without `absent`, for any member. */
export const mutedInMaintenance = { maintenance: 'expected' } as const;

const unlessDefaultProject = (text: string): string =>
  `{{ with $labels.project }}{{ if ne . "default" }}${text}{{ end }}{{ end }}`;

/** For texts: the label `project` after a space. Like the client of LXD, they omit the project `default`. */
export const projectSuffix = unlessDefaultProject(' ({{ . }})');
export const inProject = unlessDefaultProject(' in project {{ . }}');
export const projectOption = unlessDefaultProject(' --project {{ . }}');

/** For texts: the name in LXD or Incus of the OVN network in the label `network`. */
export const networkName = template`{{ range printf "topk(1, ovn_network_info{${cluster}=%q, network=%q, project!=''})" $labels.${cluster} $labels.network | query }}{{ if ne .Labels.project "default" }}{{ .Labels.project }}/{{ end }}{{ .Labels.lxd_network }}{{ else }}{{ $labels.network }}{{ end }}`;
