import type { FaultName } from '../engine/fault-names.ts';
import type { InputName } from '../model/not-verified/item.ts';
import type { Applies } from './applies.ts';
import type { Check, CheckInput } from './check.ts';
import type { DatedFinding } from './finding.ts';
import type { Settling } from './settling.ts';
import type { Limit } from './template.ts';
import { type Comment, cluster, type Text, template } from './template.ts';

/** All that rackwatch and Prometheus know about one kind of fault. */
export interface FaultDefinition {
  /** Name of the alert and of the check: `BmcPsuFailed`. */
  readonly name: FaultName;
  /** What the owner has to do about its findings: `Replace the disk(s) NAME`. Each fault with a check has one. */
  readonly action?: string;
  /**
   * Replaces the text of its findings in labels: `NAME is nearly full`. Required if that text has a measured value, or
   * words of the monitored system other than names.
   */
  readonly stableText?: string;
  /** Plain words for "What is not monitored": `full system disks`. Faults without them are counted there. */
  readonly subject?: string;
  /** By default, a fault applies if its source is configured. */
  readonly applies?: Applies;
  /** The fault is listed as not monitored while one of these is missing. */
  readonly inputs?: readonly InputName[];
  /** The collectors of its source that it needs, if neither its PromQL nor `check.needs` shows them. */
  readonly collectors?: readonly string[];
  /** For a fault without a check: the check that finds it too, so that it does not need Prometheus. */
  readonly judgedAs?: FaultName;
  /** The threshold that `limits:` sets under the name of the fault. */
  readonly limit?: Limit;
  /** Further thresholds, which `limits:` sets as `NAME.KEY`. */
  readonly otherLimits?: Readonly<Record<string, Limit>>;
  /** The reasons for which a finding first waits for its confirmation (settling.ts). */
  readonly settles?: readonly Settling[];
  /** Lesser faults of the same thing. This one is their cause, and an acceptance of this one covers them. */
  readonly explains?: FaultName | readonly FaultName[];
  /** The alerts that Alertmanager holds back while this one fires. With this field, it cannot be switched off. */
  readonly mutes?: readonly Muted[];
  /** Alerts on rates, trends and the monitoring itself have no check. */
  readonly check?: Check;
  readonly alert: AlertDefinition;
}

export interface Muted {
  readonly faults: readonly FaultName[];
  /** Labels that both alerts must have in common, beside `cluster`. */
  readonly equal?: readonly string[];
  /** Labels that the muted alert must have. */
  readonly labels?: Readonly<Record<string, string>>;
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
  readonly expr: Text;
  /** How long the fault must last before the alert fires. */
  readonly for?: Duration;
  /** Five minutes by default, which keeps the alert firing while rackwatch is down. */
  readonly keepFiringFor?: Duration | false;
  /** See "Muted during maintenance" in alerts/README.md. A template in `severity` makes the field above its maximum. */
  readonly labels?: {
    readonly severity?: string;
    readonly absent?: string;
    readonly scope?: 'member';
    readonly maintenance?: 'expected';
  };
  /**
   * The labels of `expr` that identify the faulty thing; none for a fault of the whole cluster. A series does not fire
   * while all findings with the same values of these labels are accepted. Not needed with `fromFindings`.
   */
  readonly thingLabels?: readonly string[];
  /** Selects findings of other checks that this alert reports as well, so that their acceptance covers it. */
  readonly reports?: SelectFindings;
  readonly summary: Text;
  /** The effect on users, and the first step of the repair. */
  readonly description: Text;
  /** Whether notifications start with the state of the cluster. True by default. */
  readonly hasVerdict?: false;
  /** UID of a dashboard, and the title of its panel that shows the fault. A renamed panel also needs its id. */
  readonly dashboard: readonly [uid: string, panel?: string, id?: number];
}

export type SelectFindings = (findings: readonly DatedFinding[], input: CheckInput) => readonly DatedFinding[];

export const findingsOfChecks =
  (...checks: readonly FaultName[]): SelectFindings =>
  (findings) =>
    findings.filter(({ check }) => checks.includes(check));

export const defineFault = (definition: FaultDefinition): FaultDefinition => definition;

/** For an alert whose inhibition rules in alertmanager.yml are not generated. */
export const mutesByLabels = [] as const;

/** Labels that mute an alert while its own member is offline or in maintenance. */
export const mutedWithMember = { absent: '{{ $labels.member }}', scope: 'member' } as const;

/** Labels that mute an alert while the member in `absent` is offline or in maintenance; without `absent`, any member. */
export const mutedInMaintenance = { maintenance: 'expected' } as const;

const unlessDefaultProject = (text: string): string =>
  `{{ with $labels.project }}{{ if ne . "default" }}${text}{{ end }}{{ end }}`;

/** For texts: the label `project` after a space. Like the client of LXD, they omit the project `default`. */
export const projectSuffix = unlessDefaultProject(' ({{ . }})');
export const inProject = unlessDefaultProject(' in project {{ . }}');
export const projectOption = unlessDefaultProject(' --project {{ . }}');

/** For texts: the name in LXD or Incus of the OVN network in the label `network`. */
export const networkName = template`{{ range printf "topk(1, ovn_network_info{${cluster}=%q, network=%q, project!=''})" $labels.${cluster} $labels.network | query }}{{ if ne .Labels.project "default" }}{{ .Labels.project }}/{{ end }}{{ .Labels.lxd_network }}{{ else }}{{ $labels.network }}{{ end }}`;
