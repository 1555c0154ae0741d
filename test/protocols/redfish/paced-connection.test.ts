import { expect, test } from 'vitest';
import { NotReadYetError, PacedConnection } from '../../../src/protocols/redfish/paced-connection.ts';
import { generousTimeout } from '../../support/eventually.ts';

const signal = generousTimeout();

/** A board that takes a second for each resource, with different responses. */
function start() {
  const time = { now: 0 };
  const requests: string[] = [];
  const board = {
    get: async (path: string) => {
      time.now++;
      requests.push(path);
      return { readAt: time.now };
    },
  };
  const paced = new PacedConnection(board, () => time.now);
  /** Reads for this number of seconds, and returns the requests and the known values. */
  const walk = async (paths: readonly string[], seconds: number) => {
    requests.length = 0;
    paced.startWalk(time.now + seconds);
    const known: string[] = [];
    for (const path of paths) {
      const resource = await paced.get(path, signal).catch((error: unknown) => {
        expect(error).toBeInstanceOf(NotReadYetError);
      });
      if (resource) known.push(path);
    }
    paced.endWalk();
    return [requests.join(''), known.join('')];
  };
  return { paced, walk };
}

test('reads everything from a fast board each time', async () => {
  const { walk } = start();
  expect(await walk(['a', 'b', 'b', 'c'], 5)).toEqual(['abc', 'abbc']);
  expect(await walk(['a', 'b', 'c'], 5)).toEqual(['abc', 'abc']);
});

test('continues where the previous walk of a slow board ended, and caches the other values', async () => {
  const { walk } = start();
  const paths = ['a', 'b', 'c', 'd', 'e'];
  expect(await walk(paths, 2)).toEqual(['ab', 'ab']);
  expect(await walk(paths, 2)).toEqual(['cd', 'abcd']);
  expect(await walk(paths, 2)).toEqual(['e', 'abcde']);
  expect(await walk(paths, 2)).toEqual(['ab', 'abcde']);
  expect(await walk(['a', 'b', 'd', 'e'], 2)).toEqual(['de', 'abde']);
});

test('always requests required resources', async () => {
  const { paced, walk } = start();
  await walk(['a', 'b'], 1);
  paced.startWalk(0);
  expect(await paced.get('a', signal, { required: true })).toEqual({ readAt: 2 });
});
