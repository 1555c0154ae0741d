import type { Logger } from 'pino';
import * as z from 'zod';
import { verdictStates } from '../../checks/framework/finding.ts';
import { clusterParts } from '../../engine/cluster-part.ts';
import { StateFile, type StateFormat } from '../store/state-file.ts';
import { losses } from './affected.ts';
import type { Past } from './history.ts';
import { MAX_ENTRIES } from './incident-log.ts';

/** The times that `Date` can represent. */
const time = z.number().min(0).max(8.64e15);
const state = z.enum(verdictStates);

const affectedSchema = z.object({
  kind: z.enum(['instance', 'probe', 'dns']),
  names: z.array(z.string()),
  condition: z.enum(losses),
  fromMs: time,
  toMs: time,
  durationMs: z.number(),
  lasts: z.literal(true).optional(),
});

const entrySchema = z.object({
  check: z.string(),
  thing: z.string(),
  cause: z.string(),
  worstEffect: z.string().optional(),
  state,
  isMaintenance: z.boolean(),
  size: z.number(),
  fromMs: time,
  toMs: time.optional(),
  outages: z.array(z.object({ fromMs: time, toMs: time })).optional(),
  affected: z.array(affectedSchema).optional(),
  isYoung: z.literal(true).optional(),
  wasServerDown: z.literal(true).optional(),
  causeKeys: z.array(z.string()).optional(),
});
const flag = z.literal(true).optional();
const spanSchema = z.object({ state, isMaintenance: flag, hasAcceptedOutage: flag, fromMs: time });
const fileSchema = z.object({
  atMs: time,
  entries: z.array(entrySchema).max(MAX_ENTRIES),
  spans: z.partialRecord(z.enum(['cluster', ...clusterParts]), z.array(spanSchema)),
});

/** After a crash, the history lacks at most this much of the time in which nothing changed. */
const WRITE_INTERVAL_MS = 300_000;
/** It also lacks at most this share of an outage. */
const MAX_LOST_SHARE = 0.05;

function writeIntervalMs({ atMs, entries }: Past): number {
  const ongoing = entries.flatMap(({ outages = [] }) => outages).filter(({ toMs }) => toMs === Math.round(atMs));
  return Math.min(WRITE_INTERVAL_MS, ...ongoing.map(({ fromMs, toMs }) => MAX_LOST_SHARE * (toMs - fromMs)));
}

/** A change of an incident or a state is written at once. */
function describeChanges({ entries, spans }: Past): string {
  const open = entries.filter(({ toMs }) => toMs === undefined);
  return JSON.stringify([
    open.map(({ affected, fromMs, size, state, thing }) => [thing, fromMs, state, size, affected?.length]),
    Object.values(spans).map((ofPart) => ofPart.at(-1)),
  ]);
}

const historyFormat: StateFormat<Past> = {
  suffix: '.history',
  name: 'the history',
  schema: fileSchema,
  changeKeyOf: describeChanges,
  intervalMsOf: writeIntervalMs,
};

/** Keeps the history across restarts. */
export class HistoryFile extends StateFile<Past> {
  constructor(log: Logger) {
    super(historyFormat, log);
  }
}
