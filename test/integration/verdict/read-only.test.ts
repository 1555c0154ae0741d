import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import { eventually } from '../../support/eventually.ts';
import { listStateFolder, watchRack } from '../../verdict/watched-rack.ts';

const pages = ['/', '/?part=server.abydos', '/?without=abydos', '/api/verdict', '/-/ready'];

test('the API and a preflight show a new fault, but only a scrape stores it, and no page does', async () => {
  const { app, faults, scrapeUntil, server, stateFile } = await watchRack('lxd', 'frr');
  await scrapeUntil((findings) => expect(findings).toEqual([]));
  await eventually(() => expect(existsSync(stateFile)).toBe(true));
  const readState = () =>
    structuredClone([
      listStateFolder(stateFile),
      app.evaluator.records.history.entries,
      app.evaluator.records.history.of('cluster'),
    ]);
  const before = readState();

  faults.downPeers.add('192.0.2.1');
  await eventually(async () => {
    const { notes } = (await server.inject('/api/preflight?member=abydos')).json();
    expect(notes).toContainEqual(expect.objectContaining({ check: 'BgpTransitSessionDown' }));
  });
  for (const url of pages) expect((await server.inject(url)).statusCode, url).toBe(200);
  const { key } = findingsOf(app.verdict()).find(({ check }) => check === 'BgpTransitSessionDown') ?? {};
  expect(readState()).toEqual(before);

  await server.inject('/metrics');
  expect(app.evaluator.records.history.entries.flatMap(({ causeKeys }) => causeKeys)).toContain(key);
  expect(listStateFolder(stateFile).find(({ name }) => name.endsWith('.verdict'))?.text).toContain(key);
});

test('scrapes of single sources update the history', async () => {
  const { app, faults, server } = await watchRack('frr');
  faults.downPeers.add('192.0.2.1');
  await server.inject('/metrics?source=frr');
  expect(app.evaluator.records.history.entries.map(({ check }) => check)).toContain('BgpTransitSessionDown');
});

test('the result of a BMC, which arrives after its scrape, updates the history without another request', async () => {
  const { app, faults, scrapeUntil } = await watchRack('bmc');
  await scrapeUntil((findings) => expect(findings).toEqual([]));
  faults.failedSupplies.add('abydos/PS2');
  const lastCycle = () => app.views().find(({ target }) => target === 'abydos')?.lastCycle;
  while (findingsOf(app.verdict()).length === 0) {
    const previous = lastCycle();
    await app.scrape(app.deadline());
    await eventually(() => expect(lastCycle() === previous).toBe(false));
  }
  await eventually(() =>
    expect(app.evaluator.records.history.entries.map(({ check }) => check)).toContain('BmcPsuFailed'),
  );
});
