import * as z from 'zod';
import { type DatedFinding, findingStates, verdictStates } from '../../checks/framework/finding.ts';
import { clusterParts } from '../../engine/cluster-part.ts';
import { opaqueThing } from '../../model/things.ts';
import type { AlertTexts } from '../alerts/texts.ts';
import { type EndReason, endReasons } from '../end-reasons.ts';
import type { PreviousVerdict } from '../incidents/verdict.ts';
import type { Outage } from '../outages/outage.ts';
import type { Recovery } from '../silences/acceptances/recoveries.ts';

/* The format of `STATE.verdict`. Only these fields are written and read, and each keeps its name and its meaning. */

/** An invalid value costs that field, and not the file. */
const optional = <T extends z.ZodType>(schema: T) => schema.optional().catch(undefined);

/** The times that `Date` can represent. */
const time = z.number().min(-8.64e15).max(8.64e15);
const text = optional(z.string());
const texts = optional(z.array(z.string()));
const flag = optional(z.boolean());
const number = optional(z.number());
const findingId = optional(z.object({ check: z.string(), thing: z.string() }));
const subject = z.object({ kind: z.string(), keys: z.array(z.string()), id: z.string() });
const labelSet = z.record(z.string(), text);

/** A new field of a finding does not compile until it is listed here, or excluded from this type. */
const findingFields = {
  key: z.string(),
  check: z.string(),
  thing: z.string(),
  subject: optional(subject),
  formerId: findingId,
  part: z.enum(clusterParts),
  state: z.enum(findingStates),
  sinceMs: time,
  member: text,
  labels: optional(z.union([z.array(labelSet), labelSet])),
  value: optional(z.union([z.array(z.number()), z.number()])),
  items: texts,
  acceptedUntilMs: number,
  isAcceptedUntilEnd: flag,
  work: optional(z.object({ thing: z.string(), untilMs: time, state: z.enum(findingStates), isMaintenance: flag })),

  name: z.string(),
  text: z.string(),
  title: text,
  plural: text,
  brief: text,
  hint: text,
  alertHint: text,
  action: text,
  command: text,
  details: texts,

  cause: findingId,
  supersededBy: text,
  dependsOn: texts,
  possibleCauses: texts,
  isOutOfService: flag,
  isEarlyWarning: flag,
  mayBeRequested: flag,
  mayStopService: flag,
  silence: optional(z.enum(['api', 'total'])),
  planned: optional(z.enum(['running', 'absent'])),
  plannedUntilMs: number,
  isMaintenance: flag,

  affects: optional(z.array(z.object({ thing: z.string(), name: z.string() }))),
  affectsAll: flag,
  cuts: text,
  cutsOnly: texts,
  missingVoters: texts,
  blocksDatabase: flag,

  isSwitchedOff: flag,
  awaitsFirstRead: flag,
  isCertain: flag,
  confirmsCauses: flag,
  isUnconfirmed: flag,
  timeout: optional(z.object({ ageSeconds: number })),
  wait: optional(
    z.object({
      afterMs: z.number(),
      ageSeconds: number,
      state: z.enum(findingStates),
      isForChange: flag,
      includesEffects: flag,
      needsAnswers: flag,
      explainsNothing: flag,
      forServer: text,
    }),
  ),
  ifConfirmed: optional(z.object({ state: z.enum(findingStates), text: z.string(), brief: text, affectsAll: flag })),
  oldEvidence: optional(z.object({ readAtMs: time, unread: z.array(z.string()), isExpired: z.boolean() })),
} satisfies Record<keyof DatedFinding, z.ZodType>;

/** These fields have another name in the file. */
const storedNames = new Map<string, string>([
  ['possibleCauses', 'lost'],
  ['plural', 'many'],
  ['awaitsFirstRead', 'isPending'],
  ['isOutOfService', 'isAbsent'],
]);
const internalNames = new Map([...storedNames].map(([internal, stored]) => [stored, internal]));

const renamed = (finding: object, names: ReadonlyMap<string, string>) =>
  Object.fromEntries(Object.entries(finding).map(([field, value]) => [names.get(field) ?? field, value]));

const countSchema = z.object({
  check: z.string(),
  keys: z.array(z.string()).readonly(),
  value: z.union([z.number(), z.string()]),
  sinceMs: time,
  steps: z.array(z.object({ atMs: time, size: z.number() })).readonly(),
  readings: optional(z.array(z.object({ atMs: time, value: z.number() })).readonly()),
});

export type StoredCount = z.output<typeof countSchema>;

const ending = z.object({ reason: z.enum(endReasons), untilMs: optional(time) });

/** `ending` is `endReason`, and `signs` are the triggers. */
export interface StoredOutage extends Omit<Outage, 'endReason' | 'triggers' | 'seenTriggers' | 'causes' | 'lost'> {
  readonly ending?: EndReason | undefined;
  readonly signs: readonly { readonly key: string; readonly endedAtMs?: number | undefined }[];
  readonly causes: readonly string[];
  readonly lost: readonly string[];
}

const outageSchema = z.object({
  id: z.string(),
  member: z.string(),
  instance: optional(z.object({ project: z.string(), name: z.string().optional() })),
  isCritical: z.boolean(),
  wasWarning: flag,
  sinceMs: time,
  growsUntilMs: time,
  endedAtMs: optional(time),
  ending: optional(ending),
  signs: z.array(z.object({ key: z.string(), endedAtMs: optional(time) })),
  texts: z.object({ check: z.string(), title: z.string(), action: z.string(), hint: z.string(), affected: z.string() }),
  absence: optional(
    z.object({ things: z.array(z.string()), wasSilent: z.boolean(), returnedAtMs: optional(time), closingTitle: text }),
  ),
  describedAtMs: time,
  causes: z.array(z.string()),
  lost: z.array(z.string()),
} satisfies Record<keyof StoredOutage, z.ZodType>);

const alertFields = { alert: z.string(), labels: z.record(z.string(), z.string()) };

/** `findings` has their keys. */
const activeAlert = z.object({ ...alertFields, value: z.number(), findings: z.array(z.string()) });

const alertTexts = z.object({ summary: z.string(), description: z.string(), verdict: z.string(), sinceMs: time });

const summary = { state: z.enum(verdictStates), sentence: text, sinceMs: time };

const fileWith = (finding: z.ZodType) =>
  z.object({
    atMs: time,
    verdict: z.object({
      ...summary,
      parts: z.array(
        z.object({ ...summary, part: z.enum(clusterParts), isMaintenance: flag, findings: z.array(finding) }),
      ),
      unwatched: texts,
    }),
    // Files from before 0.7 lack the rest.
    switchedOff: optional(z.array(finding)),
    unread: texts,
    counts: optional(z.array(countSchema)),
    countedSinceMs: optional(time),
    outages: optional(z.object({ list: z.array(outageSchema), waits: z.array(z.tuple([z.string(), time])) })),
    resolvingAlerts: optional(
      z.array(z.object({ ...alertFields, texts: alertTexts, endedAtMs: time, ending: optional(ending) })),
    ),
    pendingAlerts: optional(z.array(activeAlert.extend({ pendingMs: z.number() }))),
    notifiedAlerts: optional(z.array(activeAlert)),
    // The findings of those alerts that the verdict lacks.
    hiddenFindings: optional(z.array(finding)),
    recoveries: optional(z.array(z.object({ key: z.string(), subject, healthyMs: z.number() }))),
  });

interface StoredAlert {
  readonly alert: string;
  readonly labels: Readonly<Record<string, string>>;
}

export interface StoredActiveAlert extends StoredAlert {
  readonly value: number;
  readonly findings: readonly string[];
}

interface StoredResolvingAlert extends StoredAlert {
  readonly texts: AlertTexts;
  readonly endedAtMs: number;
  readonly ending?: EndReason | undefined;
}

export interface StoredVerdict {
  readonly atMs: number;
  readonly verdict: PreviousVerdict;
  readonly switchedOff?: readonly DatedFinding[] | undefined;
  readonly unread?: readonly string[] | undefined;
  readonly counts?: readonly StoredCount[] | undefined;
  readonly countedSinceMs?: number | undefined;
  readonly outages?:
    | { readonly list: readonly StoredOutage[]; readonly waits: readonly (readonly [key: string, sinceMs: number])[] }
    | undefined;
  readonly resolvingAlerts?: readonly StoredResolvingAlert[] | undefined;
  readonly pendingAlerts?: readonly (StoredActiveAlert & { readonly pendingMs: number })[] | undefined;
  readonly notifiedAlerts?: readonly StoredActiveAlert[] | undefined;
  readonly hiddenFindings?: readonly DatedFinding[] | undefined;
  readonly recoveries?: readonly Recovery[] | undefined;
}

const readFinding = z
  .preprocess((stored) => renamed(Object(stored), internalNames), z.object(findingFields))
  .transform((finding) => ({ ...finding, subject: finding.subject ?? opaqueThing(finding.thing) }));

export const verdictSchema = fileWith(readFinding) as unknown as z.ZodType<StoredVerdict>;

const writtenSchema = fileWith(z.object(findingFields).transform((finding) => renamed(finding, storedNames)));

export const formatVerdict = (stored: StoredVerdict): string =>
  JSON.stringify({ version: 1, ...writtenSchema.parse(stored) });
