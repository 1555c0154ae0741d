import * as z from 'zod';
import { disk } from '../../../archive/disk.ts';
import { findingKey, findingStates } from '../../../checks/framework/finding.ts';
import { appendLines, compactExpired, parseLines, readIfExists, splitLines } from '../../store/line-file.ts';
import type { Acceptance, AcceptanceList } from './acceptance.ts';

/** Says what is accepted, and until when. The last line of a finding counts. */
const entrySchema = z.strictObject({
  check: z.string(),
  thing: z.string(),
  untilMs: z.number(),
  state: z.enum(findingStates).optional(),
});

/** Says what the entry with this finding and date covers. The last line of the highest revision counts. */
const scopeSchema = z.object({
  ...entrySchema.shape,
  endsWithFault: z.boolean().optional(),
  endsAfterRecovery: z.boolean().optional(),
  items: z.array(z.string()).optional(),
  unread: z.array(z.string()).optional(),
  isReplaced: z.boolean().optional(),
  by: z.string().optional(),
  revision: z.number().optional(),
});

const entryFile = (stateFile: string): string => `${stateFile}.accepted`;
const scopeFile = (stateFile: string): string => `${stateFile}.accepted-scope`;

/** The lines of both files. */
export interface AcceptanceLines {
  readonly entries: readonly Acceptance[];
  readonly scopes: readonly Acceptance[];
}

export const noLines: AcceptanceLines = { entries: [], scopes: [] };

export interface StoredLines extends AcceptanceLines {
  readonly hasInvalidEntries: boolean;
  readonly hasInvalidScopes: boolean;
}

export function readLines(stateFile: string): StoredLines {
  // In the opposite order of `writeLines`, so that no entry is read without its scope.
  const [entryText, scopeText] = [readIfExists(entryFile(stateFile)), readIfExists(scopeFile(stateFile))];
  const [entries, scopes] = [parseLines(entrySchema, entryText), parseLines(scopeSchema, scopeText)];
  return {
    entries,
    scopes,
    hasInvalidEntries: entries.length < splitLines(entryText).length,
    hasInvalidScopes: scopes.length < splitLines(scopeText).length,
  };
}

export function writeLines(stateFile: string, { entries, scopes }: AcceptanceLines): void {
  appendLines(scopeFile(stateFile), scopes);
  const releasedFields = entries.map(({ check, state, thing, untilMs }) => ({ check, thing, untilMs, state }));
  appendLines(entryFile(stateFile), releasedFields);
}

/** Changes whenever one of the files does. */
export const fingerprintOf = (stateFile: string): string =>
  disk.call('fingerprint', entryFile(stateFile), scopeFile(stateFile));

const scopeKey = (acceptance: Acceptance): string => `${acceptance.untilMs} ${findingKey(acceptance)}`;

const latestEntries = (entries: readonly Acceptance[]): AcceptanceList =>
  new Map(entries.map((entry) => [findingKey(entry), entry]));

export function latestScopes(scopes: readonly Acceptance[]): ReadonlyMap<string, Acceptance> {
  const byRevision = scopes.toSorted((a, b) => (a.revision ?? 0) - (b.revision ?? 0));
  return new Map(byRevision.map((scope) => [scopeKey(scope), scope]));
}

export function toAcceptances({ entries, scopes }: AcceptanceLines): AcceptanceList {
  const scopesByKey = latestScopes(scopes);
  return new Map(
    [...latestEntries(entries)].map(([key, entry]) => [key, { ...scopesByKey.get(scopeKey(entry)), ...entry }]),
  );
}

export const readAcceptances = (stateFile: string): AcceptanceList => toAcceptances(readLines(stateFile));

/** Stores acceptances of the operator, which replace earlier ones of the same findings. */
export function appendAcceptances(stateFile: string, acceptances: readonly Acceptance[]): void {
  const earlier = latestScopes(readLines(stateFile).scopes);
  const scopes = acceptances.map((acceptance) => ({
    ...acceptance,
    revision: (earlier.get(scopeKey(acceptance))?.revision ?? 0) + 1,
  }));
  writeLines(stateFile, { entries: acceptances, scopes });
}

export function compactIfDue(stateFile: string, stored: StoredLines, nowMs: number): void {
  const entryFormat = { schema: entrySchema, latest: latestEntries, hasInvalid: stored.hasInvalidEntries };
  const scopeFormat = { schema: scopeSchema, latest: latestScopes, hasInvalid: stored.hasInvalidScopes };
  compactExpired(entryFile(stateFile), stored.entries, entryFormat, nowMs);
  compactExpired(scopeFile(stateFile), stored.scopes, scopeFormat, nowMs);
}
