import type { FactsView, HasSeen } from '../engine/insight.ts';
import { backendRows } from './backends.ts';
import { cephRows } from './redundancy/ceph.ts';
import { hardwareRows } from './redundancy/hardware.ts';
import { linkRows, voterRows } from './redundancy/lxd.ts';
import { ovnRows } from './redundancy/ovn.ts';
import { routingRows } from './redundancy/routing.ts';
import type { Component, RedundancyRow } from './redundancy/row.ts';
import { switchRows } from './redundancy/switches.ts';

/** Configured numbers for the rows that match. An omitted `member` or `name` matches all rows. */
interface Override {
  readonly component: Component;
  readonly member?: string | undefined;
  readonly name?: string | undefined;
  readonly expected?: number | undefined;
  readonly minimum?: number | undefined;
}

interface RowOptions {
  readonly nowMs: number;
  readonly hasSeen?: HasSeen | undefined;
}

/** One row for each known redundant component, with the configured overrides applied. */
export function redundancyRows(
  facts: FactsView,
  { hasSeen = () => false, nowMs }: RowOptions,
  config: { readonly expected: readonly Override[] },
): readonly RedundancyRow[] {
  const cached = rowCache.get(facts);
  if (cached?.nowMs === nowMs && cached.config === config) return cached.rows;
  const rows = [
    ...hardwareRows(facts, hasSeen),
    ...linkRows(facts),
    ...switchRows(facts, hasSeen),
    ...cephRows(facts),
    ...ovnRows(facts, nowMs),
    ...voterRows(facts),
    ...routingRows(facts, nowMs),
    ...backendRows(facts),
  ].map((row) => applyOverride(row, config.expected));
  rowCache.set(facts, { nowMs, config, rows });
  return rows;
}

/** The checks and the insight need the same rows during a scrape. */
const rowCache = new WeakMap<FactsView, { nowMs: number; config: object; rows: readonly RedundancyRow[] }>();

function applyOverride(row: RedundancyRow, overrides: readonly Override[]): RedundancyRow {
  const override = overrides.find(
    ({ component, member = row.member, name = row.name }) =>
      component === row.component && member === row.member && name === row.name,
  );
  if (!override) return row;
  return { ...row, expected: override.expected ?? row.expected, minimum: override.minimum ?? row.minimum };
}
