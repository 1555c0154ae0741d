import type { Limits } from '../config/limits.ts';
import type { ClusterPart, SourceProfile } from '../engine/cluster-part.ts';
import type { FactsOf, FactsView, HasSeen, TargetFacts } from '../engine/insight.ts';
import type { KnownThing } from '../model/inventories/things.ts';
import type { RedundancyRow } from '../model/redundancy/row.ts';
import type { ServerMembers } from '../model/survival/server-members.ts';
import type { DatedFinding, Fault, Finding } from './finding.ts';
import { thingId } from './things.ts';

/** State of a target, as input for checks. */
export interface WatchedTarget {
  readonly source: string;
  readonly target: string;
  readonly profile: SourceProfile;
  /** True until the first read has ended or timed out, and while `isOutdated` is true. */
  readonly isPending: boolean;
  /** True if the target was not asked within `stale_after`. */
  readonly isOutdated?: boolean;
  readonly up: boolean;
  /** Whether any daemon, such as a Ceph monitor, responded. If so, a down target is left to the source's checks. */
  readonly hasAnswered?: boolean;
  /** Collectors that failed completely in the last cycle. */
  readonly failed: readonly string[];
  /** Collectors that could not read some of their items. */
  readonly partial: readonly string[];
}

export interface CheckInput {
  readonly facts: FactsView;
  readonly nowMs: number;
  readonly targets: readonly WatchedTarget[];
  /** Working, expected and required units of each redundant component. */
  readonly rows: readonly RedundancyRow[];
  /** Expected routes that are missing on a router. */
  readonly missingRoutes: readonly { readonly router: string; readonly prefix: string }[];
  /** Expected prefixes that no router has. */
  readonly unreachablePrefixes?: readonly string[];
  /** Routes that nothing in the cluster should announce. */
  readonly strayRoutes?: readonly { readonly prefix: string; readonly nexthop: string }[];
  /** The configured member of each OVN database server, by address. */
  readonly servers?: ServerMembers;
  /** Expected things (learned or configured) that are missing now. */
  readonly missing: readonly KnownThing[];
  readonly limits: Limits;
  /** Whether rackwatch has ever seen the thing. */
  readonly hasSeen: HasSeen;
  /** Findings of the previous verdict. Checks use them to keep reporting a fault while a source has no new data. */
  readonly previousFindings?: readonly DatedFinding[];
}

/** Collectors without which a check reports `unknown`. */
interface RequiredCollectors {
  readonly source: FactsOf<object>;
  readonly collectors: readonly string[];
  /** Subject of the message if one of them fails: `the state of the OSDs`. */
  readonly subject: string;
}

/** An alert that fires for the findings of a check. `npm run docs` generates its rule, its test and its runbook. */
export interface CheckAlert {
  /** An existing rule file, without `.yml`. Users list the files in their configuration, so do not add new ones. */
  readonly file: string;
  readonly severity: 'critical' | 'warning' | 'info';
  /** Value of the label `component`, by which alerts are grouped: `ceph`. */
  readonly component: string;
  /** How long the fault must last before the alert fires, and the reason for this delay. */
  readonly for: readonly [duration: `${number}m`, reason: string];
  /** May use `{{ $labels.name }}` and `{{ $labels.member }}`, as in `{{ $labels.name }} is read-only`. */
  readonly summary: string;
  /** The effect on users, and the first step of the repair. */
  readonly description: string;
  /** UID of a dashboard with a panel that shows the fault. */
  readonly dashboard: string;
  /** The runbook in Markdown, below the summary: the effects, and what to do. */
  readonly runbook: string;
}

/** A pure function from facts to faults. */
export interface Check {
  /** Name of the alert that reports the same fault. */
  readonly name: string;
  readonly part: ClusterPart;
  readonly needs?: RequiredCollectors;
  /** Generates an alert from the check. Only set if no hand-written alert rule reports the fault. */
  readonly alert?: CheckAlert;
  find(input: CheckInput): readonly Fault[];
}

export const defineCheck = (options: Omit<Check, 'find'>, find: Check['find']): Check => ({ ...options, find });

export interface TargetInput extends CheckInput {
  readonly target: string;
}

export type FindOnTarget<F> = (facts: Partial<F>, input: TargetInput) => readonly Fault[];

export interface TargetCheckOptions extends Pick<Check, 'name' | 'alert'> {
  /** Collectors of the source without which the check reports `unknown`. */
  readonly needs?: readonly string[];
  /** Subject of the message if one of them fails: `the state of the OSDs`. */
  readonly subject?: string;
}

/**
 * Returns a variant of `defineCheck` whose `find` runs once for each target of the source.
 * @param isChecked selects the targets to check; by default all targets that are up
 */
export const checkTargetsOf =
  <F extends object>(
    source: FactsOf<F>,
    part: ClusterPart,
    isChecked: (target: TargetFacts<F>) => boolean = ({ up }) => up,
  ) =>
  ({ needs: collectors = [], subject = '', ...options }: TargetCheckOptions, find: FindOnTarget<F>): Check => ({
    ...options,
    part,
    needs: { source, collectors, subject },
    find: (input) =>
      input.facts
        .of(source)
        .filter(isChecked)
        .flatMap(({ facts, target }) => find(facts, { ...input, target })),
  });

/** Runs the checks and adds the name of the check to each finding. */
export const runChecks = (checks: readonly Check[], input: CheckInput): Finding[] =>
  checks.flatMap((check) =>
    [...findFailedCollectors(check, input.targets), ...check.find(input)].map((fault) => ({
      part: check.part,
      ...fault,
      check: check.name,
    })),
  );

/** One finding for each required collector that has failed on a target that is up. */
function findFailedCollectors({ needs }: Check, targets: readonly WatchedTarget[]): Fault[] {
  if (!needs) return [];
  const sources = [needs.source.source, needs.source.alternativeSource];
  return targets
    .filter(({ source, up }) => up && sources.includes(source))
    .flatMap(({ failed, profile, source, target }) =>
      failed
        .filter((collector) => needs.collectors.includes(collector))
        .map((collector) => {
          const thing = thingId('collector', source, target, collector);
          return {
            state: 'unknown',
            thing,
            name: `${source} ${target} ${collector}`,
            dependsOn: [thing],
            text: `${needs.subject} is unknown: ${profile.title} did not return ${collector.replaceAll('-', ' ')}`,
          };
        }),
    );
}
