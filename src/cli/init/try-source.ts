import { App } from '../../app.ts';
import { parseConfig } from '../../config/problems.ts';
import { configSchema } from '../../config/schema.ts';
import { describeError } from '../../engine/errors.ts';
import type { FactsView } from '../../engine/insight.ts';
import type { Failure } from '../../engine/snapshot.ts';
import { sources } from '../../sources/index.ts';
import { createLogger } from '../../telemetry/logger.ts';

const TIMEOUT_MS = 30_000;

const parse = (value: object) => parseConfig(configSchema(sources, []), JSON.stringify(value), 'init');

/** Adds the defaults to the keys of a source. */
export const parseSource = <Settings extends object>(name: string, keys: object): Settings =>
  parse({ sources: { [name]: keys } }).sources[name] as Settings;

/** A target or an address that has not answered. */
export interface Unread {
  /** Undefined if the source cannot be opened. */
  readonly name?: string;
  readonly isTarget?: true;
  readonly reason: string;
}

export interface Trial {
  readonly unread: readonly Unread[];
  /** Undefined if the source cannot be opened. */
  readonly facts?: FactsView;
  /** Why a target does not answer, or why this collector has no data for it. */
  failureOf(target: string, collector?: string): Failure | undefined;
}

export const trySource = (name: string, settings: object): Promise<Trial> => trySources({ [name]: settings });

/** Reads the sources once, as `serve` would. @param settings by source, with their defaults */
export async function trySources(settings: Readonly<Record<string, object>>): Promise<Trial> {
  const defaults = parse({ sources: { probes: { derived: true } } });
  const patient = Object.entries(settings).map(([name, keys]) => [name, { ...keys, timeout: TIMEOUT_MS }]);
  const config = { ...defaults, sources: Object.fromEntries(patient) };
  let app: App | undefined;
  try {
    app = new App({ config, sources, insights: [], log: createLogger('silent') });
    await app.read(app.deadline(2 * TIMEOUT_MS));
    const views = app.views();
    const failureOf: Trial['failureOf'] = (target, collector) => {
      const { lastCycle, up } = views.find((view) => view.target === target) ?? {};
      const failed = lastCycle?.outcomes.filter(({ failure, partial }) => failure && !partial) ?? [];
      const own = failed.find((outcome) => outcome.collector === collector)?.failure;
      return up ? own : (own ?? failed[0]?.failure ?? { code: 'timeout', message: 'no response' });
    };
    const unread: Unread[] = views
      .filter(({ up }) => !up)
      .map(({ target }) => ({ name: target, isTarget: true, reason: failureOf(target)?.message ?? '' }));
    for (const { address, cause, code } of (await app.describe()).flatMap(({ unreached = [] }) => unreached))
      unread.push({ name: address, reason: cause ?? `no answer (${code})` });
    return { facts: app.facts(), failureOf, unread };
  } catch (error) {
    const reason = describeError(error);
    return { failureOf: () => ({ code: 'internal', message: reason }), unread: [{ reason }] };
  } finally {
    await app?.close();
  }
}
