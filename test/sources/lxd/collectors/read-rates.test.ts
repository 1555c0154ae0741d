import { expect, test } from 'vitest';
import { readInstanceReads } from '../../../../src/sources/lxd/collectors/native-facts.ts';
import { ReadRates } from '../../../../src/sources/lxd/collectors/read-rates.ts';

const page = (bytes: number) =>
  Buffer.from(
    [
      '# TYPE lxd_disk_read_bytes_total counter',
      `lxd_disk_read_bytes_total{device="vda",name="w1",project="web",type="container"} ${bytes}`,
      `lxd_disk_read_bytes_total{device="dm-0",name="w1",project="web",type="container"} ${bytes / 2}`,
      '',
    ].join('\n'),
  );

test('the read rate is that of the busiest disk over two minutes, and unknown after a restart', () => {
  const rates = new ReadRates();
  const measured = [1000, 1200, 13_000, 13_000, 13_000, 40].map((bytes, minute) => {
    rates.update(readInstanceReads(page(bytes), 'lxd_'), minute * 60_000);
    return rates.of('web/w1');
  });
  expect(measured).toEqual([undefined, undefined, 100, 100, 0, undefined]);
});
