import { expect, onTestFinished, test, vi } from 'vitest';
import { disk } from '../../../src/archive/disk.ts';
import { ReadInTurns } from '../../../src/archive/in-turns.ts';
import { Serving } from '../../archive/serving.ts';
import { linksOf, rowsOf, textOf } from '../../ui/render.ts';
import { instance, lxd } from '../../verdict/small-cluster.ts';

const at = (clock: string) => `2026-12-21T${clock}Z`;

/** An instance with this many bytes of memory, which writes as many per second. */
const guest = (name: string, member: string, load?: number, more = {}) => ({
  ...instance(name, member, { lastUsedAt: 1, ...more }),
  load,
});
const web = guest('web', 'a', 20);
const db = guest('db', 'b', 30);
const quiet = [web, db, guest('job', 'a', 10)];

class Cluster extends Serving {
  facts: object = {};
  readonly #written = new Map<string, number>();

  run(minutes: number, instances = quiet): this {
    const measured = instances.filter(({ load }) => load !== undefined);
    for (let minute = 0; minute < minutes; minute++) {
      const instanceUsage = measured.map(({ load = 0, name }) => {
        const writtenBytes = (this.#written.get(name) ?? 0) + 60 * load;
        this.#written.set(name, writtenBytes);
        return { project: 'p', name, memoryBytes: load, readBytes: 0, writtenBytes };
      });
      this.read(lxd({ instances, instanceUsage, ...this.facts }));
      this.nowMs += 60_000;
    }
    return this;
  }

  busiest(url: string, table = 'Instance'): string[] {
    return rowsOf(this.page(url), table).map(([name, value]) => `${name}: ${value}`);
  }

  /** The values of the line `write`. */
  writes(url: string): string[] {
    return /write <b data-values="([^"]*)"/.exec(this.page(url))?.[1]?.split(',') ?? [];
  }
}

/** From 01:10 to 01:20, job has 610 instead of 10. Its mean of that hour is 110. */
function withPeak(): Cluster {
  return new Cluster().run(70).run(10, [web, db, guest('job', 'a', 610)]);
}
const PEAK = `at=${at('01:15')}&by=disk`;

test('a time lists the busiest instances of the cluster or of a server', () => {
  const cluster = withPeak().run(10);
  expect(cluster.busiest(`/servers?${PEAK}`)).toEqual([
    'job p · on a: 610 B/s',
    'db p · on b: 30 B/s',
    'web p · on a: 20 B/s',
  ]);
  expect(cluster.busiest(`/servers/a?at=${at('01:20')}&by=memory`)).toEqual(['web p: 20 B', 'job p: 10 B']);
  expect(cluster.busiest('/servers/a?at=2026-12-21T02:15+01:00&by=memory')[0]).toBe('job p: 610 B');
  expect(textOf(cluster.page(`/servers/a?${PEAK}`))).toContain('01:15 UTC read 0 B/s write 630 B/s');
  expect(linksOf(cluster.page('/servers?range=day'))).toContain(
    './servers?range=day&at=2026-12-21T01%3A10Z&by=disk#moment',
  );
});

test('idle instances are not among the busiest', () => {
  const cluster = new Cluster().run(80, [web, guest('idle', 'a', 0)]);
  expect(cluster.busiest(`/servers/a?${PEAK}`)).toEqual(['web p: 20 B/s']);
  expect(rowsOf(cluster.page('/'), 'Busiest instances')).toEqual([['web p', '20 B']]);
});

test('a link still works when its time has left the range', () => {
  const cluster = withPeak().run(100);
  const html = cluster.page(`/servers?${PEAK}`);
  expect(textOf(html)).toContain('Busiest instances, 01:10 UTC to 01:20 UTC');
  expect(html).toContain('<a href="./servers">1 h</a>');
  const later = cluster.restart(3 * 1440).run(1);
  expect(later.busiest(`/servers/a?${PEAK}`)[0]).toBe('job p: 110 B/s');
  expect(later.page(`/servers/a?${PEAK}`)).toContain('After a day, only hourly values are kept');
});

test('a restart leaves hourly means, and no values for the time without rackwatch', () => {
  const cluster = withPeak().run(40).restart(60).run(5);
  expect(textOf(cluster.page(`/servers/a?${PEAK}`))).toMatch(
    /01:00 UTC to 02:00 UTC.*job p 110 B\/s.*Only hourly means/,
  );
  expect(cluster.page(`/servers?at=${at('02:30')}&by=disk`)).toContain('No instance usage was recorded');
  expect(cluster.writes('/servers?range=week').slice(-5)).toEqual(['', '60', '160', '', '60']);
  expect(cluster.writes('/servers/a?range=day').slice(-8)).toEqual(['130', '', '', '', '', '', '', '30']);
});

test('a culprit that was deleted right after its peak stays in the list and in the sum', () => {
  const cluster = withPeak().run(30, [web, db]);
  expect(cluster.busiest(`/servers?${PEAK}`)[0]).toBe('p/job deleted or renamed: 610 B/s');
  cluster.run(60, [web, db]);
  expect(cluster.busiest(`/servers/b?${PEAK}`, 'May have run on b')).toEqual([
    'p/job deleted or renamed · hourly mean: 310 B/s',
  ]);
  expect(cluster.busiest(`/servers?range=week&${PEAK}`)[0]).toContain('part of the time');
  expect(cluster.writes('/servers?range=day').slice(-11, -8)).toEqual(['360', '360', '50']);
});

test('an instance that has moved is attributed to neither server for certain', () => {
  const cluster = withPeak().run(5, [web, db, guest('job', 'b', 10, { lastUsedAt: Date.parse(at('01:20')) / 1000 })]);
  expect(cluster.busiest(`/servers/a?${PEAK}`)).toEqual(['web p: 20 B/s']);
  expect(cluster.busiest(`/servers/a?${PEAK}`, 'May have run on a')).toEqual(['job p · now on b: 610 B/s']);
  expect(cluster.busiest(`/servers/b?${PEAK}`)[0]).toBe('job p · may have run elsewhere: 610 B/s');
});

test('the only server has all instances, and a stopped one is not listed with zero', () => {
  const members = [{ name: 'a', url: '', status: 'online', roles: [] }];
  const server = Object.assign(new Cluster(), { facts: { members } })
    .run(5, [web, guest('job', 'a', 600), guest('<img>', 'a', 50)])
    .run(5, [web, guest('job', 'a', undefined, { state: 'stopped' })]);
  const url = `/servers?at=${at('00:03')}&by=memory`;
  expect(server.busiest(url)).toEqual([
    'job p · now stopped: 600 B',
    'p/<img> deleted or renamed: 50 B',
    'web p: 20 B',
  ]);
  expect(server.page(url)).not.toContain('<img');
  expect(server.busiest(`/servers?at=${at('00:08')}&by=memory`)).toEqual(['web p: 20 B']);
});

test('a sum that lacks a server is marked', () => {
  const cluster = new Cluster().run(5).run(5, [web, guest('db', 'b')]);
  for (const url of ['/servers', `/servers?at=${at('00:07')}`])
    expect(textOf(cluster.page(url))).toContain('write ≥ 20 B/s');
  expect(textOf(cluster.page(`/servers?at=${at('00:03')}`))).toContain('write 60 B/s');
});

test('lists the incidents and the events of the server around the time', () => {
  const change = (name: string, location: string, clock: string) => ({
    action: 'instance-updated',
    at: Date.parse(at(clock)),
    entity: { kind: 'instances', project: 'p', name },
    location,
  });
  const cluster = withPeak();
  cluster.facts = { changes: [change('web', 'a', '00:05'), change('job', 'a', '01:09'), change('db', 'b', '01:09')] };
  cluster.run(10, [db, guest('web', 'a', undefined, { state: 'stopped' })]).run(10);
  const text = textOf(/<h3>Incidents and events.*?<\/section>/s.exec(cluster.page(`/servers/a?${PEAK}`))?.[0] ?? '');
  expect(text).toMatch(/p\/web is down.*p\/job 01:09 UTC/);
  expect(text.match(/has edited/g)).toHaveLength(1);
});

test.each([
  ...['', '5', '<b>', '2026-02-30T00:00Z', '2026-13-01T00:00Z', '2026-12-21T00:00'].map((text) => [
    text,
    'is not valid',
  ]),
  [at('09:00'), 'is in the future'],
  ['2020-01-01T00:00Z', 'is too old. Graphs go back one year'],
])('the time "%s" %s', (text, sentence) => {
  const cluster = new Cluster().run(2);
  for (const path of ['/', '/servers', '/servers/a', '/network'])
    expect(cluster.page(`${path}?at=${text}&by=constructor`)).toContain(`The time in the URL ${sentence}`);
});

test.each(['day', 'week', 'month', 'year'])('tables show and sort by the mean of the %s', (range) => {
  const cluster = withPeak().run(20, [...quiet, guest('new', 'a')]);
  const now = rowsOf(cluster.page('/instances?sort=-memory'), 'Instances');
  expect(now.map((row) => `${row[0]} ${row.at(-1)}`)).toEqual(['db p 30 B', 'web p 20 B', 'job p 10 B', 'new p –']);
  const past = rowsOf(cluster.page(`/instances?sort=-memory&range=${range}`), 'Usage');
  expect(past.map(([name, mean]) => `${name?.split(' ')[0]} ${mean}`)).toEqual([
    'job 71 B',
    'db 30 B',
    'web 20 B',
    'new –',
  ]);
  expect(rowsOf(cluster.page(`/?range=${range}`), 'Busiest instances')[0]).toEqual(['job p', '70.6 B']);
});

test('an update of a page reads no values again', () => {
  const cluster = withPeak();
  cluster.page(`/servers/a?range=year&${PEAK}`);
  const spy = vi.spyOn(disk, 'call');
  onTestFinished(() => spy.mockRestore());
  cluster.run(5).page(`/servers/a?range=year&${PEAK}`);
  expect(spy.mock.calls.filter(([name, file]) => name === 'read' && String(file).includes('values-'))).toEqual([]);
});

test('tables and graphs show a note while a large range is being read', () => {
  const spy = vi.spyOn(ReadInTurns.prototype, 'result', 'get').mockImplementation(function (
    this: ReadInTurns<unknown>,
  ) {
    this.isFinished = false;
  });
  onTestFinished(() => spy.mockRestore());
  const cluster = new Cluster().run(3);
  for (const path of ['/instances', '/servers/a']) {
    const text = textOf(cluster.page(`${path}?range=year`));
    expect(text).toContain('Still loading the data');
    expect(text).not.toMatch(/\d B/);
  }
});
