import { expect, test } from 'vitest';
import { ReadRates } from '../../../../src/sources/lxd/collectors/read-rates.ts';

test('the read rate is the mean of two minutes, and unknown after the counter has been absent', () => {
  const rates = new ReadRates();
  const measured = [1000, 1200, 13_000, 13_000, 13_000, undefined, 40].map((readBytes, minute) => {
    rates.update([{ project: 'web', name: 'w1', readBytes }], minute * 60_000);
    return rates.of('web/w1');
  });
  expect(measured).toEqual([undefined, undefined, 100, 100, 0, undefined, undefined]);
});
