import type { Logger } from 'pino';
import * as z from 'zod';
import { disk } from '../../archive/disk.ts';
import { verdictStates } from '../../checks/finding.ts';
import { clusterParts } from '../../engine/cluster-part.ts';
import { replaceFile } from '../store/line-file.ts';
import { FileFailures } from '../store/stored-file.ts';
import { readOrMoveAside, readVersioned } from '../store/versioned-file.ts';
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

const historyFile = (stateFile: string): string => `${stateFile}.history`;

/** Keeps the history across restarts. No error of the file is thrown. */
export class HistoryFile {
  readonly #log: Logger;
  #writtenChanges = '';
  #writtenAtMs = 0;
  #fingerprint = '';
  readonly failures: FileFailures;

  constructor(log: Logger) {
    this.#log = log;
    this.failures = new FileFailures(log);
  }

  read(stateFile: string): Past | undefined {
    const file = historyFile(stateFile);
    return readOrMoveAside(file, () => readVersioned(file, fileSchema), this.#log);
  }

  /** Writes the history if an incident or a state has changed, and at least every five minutes. */
  update(stateFile: string, past: Past): void {
    const open = past.entries.filter(({ toMs }) => toMs === undefined);
    const changes = JSON.stringify([
      open.map(({ affected, fromMs, size, state, thing }) => [thing, fromMs, state, size, affected?.length]),
      Object.values(past.spans).map((spans) => spans.at(-1)),
    ]);
    if (changes === this.#writtenChanges && Math.abs(past.atMs - this.#writtenAtMs) < writeIntervalMs(past)) return;
    this.#writtenChanges = changes;
    this.write(stateFile, past);
  }

  write(stateFile: string, past: Past): void {
    this.#writtenAtMs = past.atMs;
    this.failures.attempt('write the history', () => replaceFile(historyFile(stateFile), JSON.stringify(past)));
  }

  /** Reads the history that another process writes. Undefined if it has not changed. */
  readIfChanged(stateFile: string): Past | undefined {
    const file = historyFile(stateFile);
    let past: Past | undefined;
    this.failures.attempt('read the history', () => {
      const fingerprint = disk.call('fingerprint', file);
      if (fingerprint !== this.#fingerprint) past = readVersioned(file, fileSchema);
      this.#fingerprint = fingerprint;
    });
    return past;
  }
}
