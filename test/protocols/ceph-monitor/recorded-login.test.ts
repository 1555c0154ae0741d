import { describe, expect, test } from 'vitest';
import type { Identity } from '../../../src/protocols/ceph-monitor/cephx.ts';
import { FrameStream } from '../../../src/protocols/ceph-monitor/frame-stream.ts';
import { parseKey } from '../../../src/protocols/ceph-monitor/key.ts';
import { login } from '../../../src/protocols/ceph-monitor/login.ts';
import { Session } from '../../../src/protocols/ceph-monitor/session.ts';
import { generousTimeout } from '../../support/eventually.ts';
import { drawFrom, type RecordedLogin, type Recording, Replay, recordings } from './replay.ts';

const inOneChunk = (bytes: Buffer): Buffer[] => [bytes];
const byteByByte = (bytes: Buffer): Buffer[] => [...bytes].map((byte) => Buffer.of(byte));

async function replay(
  recording: Recording,
  recorded: RecordedLogin,
  previous: Identity | undefined,
  cut: (bytes: Buffer) => Buffer[],
) {
  const stream = new Replay(recorded.events, cut);
  const frames = new FrameStream(stream);
  const loggedIn = await login(frames, {
    credentials: { entity: recording.entity, key: parseKey(recording.key) },
    previous,
    modes: [recording.mode],
    target: recording,
    maxFrameBytes: 1024 * 1024,
    random: drawFrom(recorded.random),
  });
  const session = new Session(frames, loggedIn.identity, { keepaliveMs: 60_000, silenceMs: 600_000 });
  const answer = await session.run('{"prefix":"health","format":"json"}', generousTimeout());
  session.close();
  return { ...loggedIn, answer, stream };
}

describe.each(recordings)('a login recorded from $release, mode $mode', (recording) => {
  test.each([
    ['in one chunk', inOneChunk],
    ['byte by byte', byteByByte],
  ])('sends the same bytes and decodes the responses, %s', async (_, cut) => {
    let previous: Identity | undefined;
    for (const recorded of recording.logins) {
      const { identity, mode, answer, stream } = await replay(recording, recorded, previous, cut);
      expect(stream.difference).toBeUndefined();
      expect(stream.isOver).toBe(true);
      expect(mode).toBe(recording.mode);
      expect(identity.globalId.toString()).toBe(recorded.globalId);
      expect(identity.sessionKey.type).toBe(recorded.keyType);
      expect(identity.validSeconds).toBe(259_200);
      expect(answer).toEqual({ code: 0, status: '', output: Buffer.from(recorded.answer) });
      previous = identity;
    }
  });

  test('a changed byte from the monitor never results in a response', async () => {
    const [recorded] = recording.logins as [RecordedLogin];
    for (let seed = 0; seed < 40; seed++) {
      const events = changeOneByte(recorded.events, seed);
      // No checksum covers the features and flags of the monitor, nor the timestamps.
      const outcome = await replay(recording, { ...recorded, events }, undefined, inOneChunk).then(
        ({ answer }) => answer.output.toString(),
        (error: Error) => error,
      );
      if (typeof outcome === 'string') expect(outcome).toBe(recorded.answer);
      else expect(outcome).toMatchObject({ name: 'SourceError' });
    }
  });
});

function changeOneByte(events: RecordedLogin['events'], seed: number): RecordedLogin['events'] {
  const monitorEvents = events.flatMap(({ from }, i) => (from === 'monitor' ? [i] : []));
  const changedEvent = monitorEvents[seed % monitorEvents.length] as number;
  return events.map((event, i) => {
    if (i !== changedEvent) return event;
    const bytes = Buffer.from(event.hex, 'hex');
    const offset = (seed * 7919) % bytes.length;
    bytes[offset] = (bytes[offset] as number) ^ (1 + (seed % 255));
    return { ...event, hex: bytes.toString('hex') };
  });
}
