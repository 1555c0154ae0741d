import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { onTestFinished, test } from 'vitest';
import { startHaproxy } from '../../../src/demo/haproxy.ts';
import { RackState } from '../../../src/demo/state.ts';
import { createClock } from '../manual-clock.ts';
import { causeFault, expectSameChanges, type Fields, readFixture } from './recorded-fault.ts';
import { deadWebServer } from './tables/services.ts';

/** The lines of the proxy `blog` in `show stat`. Counters only show whether they are above 0. */
function fieldsOf(response: string): Fields {
  const lines = response.split('\n').map((line) => line.split(','));
  const columns = lines.find(([first]) => first === '# pxname') ?? [];
  const cell = (name: string, column: string) =>
    lines.find(([proxy, server]) => proxy === 'blog' && server === name)?.[columns.indexOf(column)];
  return {
    frontend: cell('FRONTEND', 'status'),
    server: cell('blog', 'status'),
    backend: cell('BACKEND', 'status'),
    'active servers': cell('BACKEND', 'act'),
    'has queue': Number(cell('BACKEND', 'qcur')) > 0,
    'has connection errors': Number(cell('BACKEND', 'econ')) > 0,
    'has 5xx responses': Number(cell('FRONTEND', 'hrsp_5xx')) > 0,
  };
}

test('web-lost changes the statistics as in HAProxy', async () => {
  const clock = createClock();
  const state = new RackState(clock);
  const { close, config } = await startHaproxy(state);
  onTestFinished(close);
  const [{ socket }] = config['servers'] as [{ socket: string }];
  const read = async () => fieldsOf(await text(connect(socket).end('show info;show stat;show servers state\n')));
  const before = await read();
  causeFault(state, deadWebServer.scenario);
  clock.advance(60_000);
  const { bad, good } = deadWebServer;
  expectSameChanges([fieldsOf(readFixture(good)), fieldsOf(readFixture(bad))], [before, await read()]);
});
