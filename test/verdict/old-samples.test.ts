import { expect, test } from 'vitest';
import type { Evaluator } from '../../src/verdict/evaluator.ts';
import { collectGarbage } from '../support/collect-garbage.ts';
import { eventually } from '../support/eventually.ts';
import { watchRack } from './watched-rack.ts';

test('the last result and the evidence of a fault keep no samples in memory', async () => {
  const { app, faults, scrapeUntil } = await watchRack('bmc');
  faults.failedSupplies.add('abydos/PS2');
  await scrapeUntil((findings) => expect(findings).not.toEqual([]));
  const { records } = app.evaluator;

  // The targets keep their own samples, so the evaluator gets copies.
  const updateWithCopies = () => {
    const views = app.views().map((view) => {
      const copy = view.snapshot && structuredClone(view.snapshot);
      const texts = view.snapshot?.texts.map((families) => new Map(families)) ?? [];
      return copy ? { ...view, snapshot: { ...copy, texts }, lastCycle: copy } : view;
    });
    (app.evaluator as Evaluator).update(views, Date.now());
    const samples = views.flatMap(({ lastCycle, snapshot }) => [
      ...(lastCycle?.texts ?? []),
      ...(snapshot?.texts ?? []),
    ]);
    return samples.map((families) => new WeakRef(families));
  };
  const samples = updateWithCopies();

  expect(records.latest?.findings).not.toEqual([]);
  expect(samples.length).toBeGreaterThan(0);
  // The samples sometimes survive the first collection. No further update runs, so a real leak never passes.
  await eventually(() => {
    collectGarbage();
    expect(samples.filter((one) => one.deref()).length).toBe(0);
  });
});
