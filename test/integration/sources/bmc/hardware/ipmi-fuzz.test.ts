import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { createBoard } from '../../../../../src/demo/bmc/board.ts';
import { createCommands } from '../../../../../src/demo/bmc/commands.ts';
import { RmcpServer } from '../../../../../src/demo/bmc/rmcp-server.ts';
import { systemClock } from '../../../../../src/engine/clock.ts';
import { codeOf } from '../../../../../src/engine/errors.ts';
import { cipherSuites } from '../../../../../src/protocols/ipmi/cipher-suite.ts';
import { convertRaw, decodeFactors } from '../../../../../src/protocols/ipmi/conversion.ts';
import { decodeIdString, decodeRecordName } from '../../../../../src/protocols/ipmi/id-string.ts';
import { decodeInventory } from '../../../../../src/protocols/ipmi/inventory.ts';
import { decryptPacket, isAuthentic } from '../../../../../src/protocols/ipmi/packet-cipher.ts';
import { decodeRmcpPlus } from '../../../../../src/protocols/ipmi/rmcp.ts';
import { IpmiBmc } from '../../../../../src/sources/bmc/hardware/ipmi-bmc.ts';
import { createLoopback } from '../../../../support/fakes/bmc/loopback.ts';
import { deadline, PASSWORD } from '../../../../support/fakes/bmc/simulated.ts';

const bytes = (maxLength: number, minLength = 0) =>
  fc.uint8Array({ minLength, maxLength }).map((array) => Buffer.from(array));

test('a name from any bytes has no control characters', async () => {
  await fc.assert(
    fc.property(fc.nat(3), bytes(32, 1), (encoding, name) => {
      expect(decodeIdString(encoding, name)).not.toMatch(/\p{Cc}/u);
      expect(decodeRecordName(name, 0)).not.toMatch(/\p{Cc}/u);
    }),
  );
});

test('any conversion factors result in a finite value or none', async () => {
  await fc.assert(
    fc.property(bytes(6, 6), fc.nat(255), fc.constantFrom(0, 1, 2), fc.nat(127), (six, raw, format, linearization) => {
      const value = convertRaw(raw, format as 0 | 1 | 2, decodeFactors(six), linearization);
      expect(value === undefined || Number.isFinite(value)).toBe(true);
    }),
  );
});

test('every record of a random repository is decoded or counted as undecodable', async () => {
  const record = fc
    .tuple(bytes(80), fc.constantFrom(1, 2, 3, 8, 0x11, 0x12))
    .map(([raw, type]) => Buffer.concat([raw.subarray(0, 3), Buffer.from([type]), raw.subarray(3)]));
  await fc.assert(
    fc.property(fc.array(fc.oneof(record, bytes(8)), { maxLength: 8 }), fc.boolean(), (records, assumeBmcOwner) => {
      const { records: decoded, skipped } = decodeInventory(records, assumeBmcOwner);
      expect(decoded.length + skipped.undecodable).toBe(records.length);
    }),
  );
});

test('random packets are not authentic, and decrypting them does not throw', async () => {
  const keys = {
    suite: cipherSuites[3],
    k1: Buffer.alloc(20, 1),
    aes: Buffer.alloc(16, 2),
  };
  await fc.assert(
    fc.property(bytes(96), bytes(40), fc.constantFrom(0x00, 0x40, 0x80, 0xc0), (payload, trailer, flags) => {
      const head = [6, 0, 0xff, 7, 6, flags, 1, 0, 0, 0, 1, 0, 0, 0, payload.length, 0];
      const packet = decodeRmcpPlus(Buffer.concat([Buffer.from(head), payload, trailer]));
      if (!packet) throw new Error('it is a whole packet');
      expect(isAuthentic(keys, packet)).toBe(false);
      const message = decryptPacket(keys, packet);
      expect(message === undefined || message.length < payload.length).toBe(true);
    }),
  );
});

/** A BMC that responds to one command, or to all, with random bytes. */
function openStrange(strange: { command: number | undefined; answer: Buffer }) {
  const run = createCommands(createBoard('test'));
  const server = new RmcpServer({
    users: [{ name: 'monitor', password: PASSWORD, privilege: 4 }],
    run: (netFn, command, data, privilege) =>
      strange.command === undefined || strange.command === ((netFn << 8) | command)
        ? [...strange.answer]
        : run(netFn, command, data, privilege),
    guid: Buffer.alloc(16, 7),
    algorithms: [3],
  });
  return new IpmiBmc({
    transport: createLoopback(server).open,
    credentials: { user: 'monitor', password: () => PASSWORD, privilege: 'user' },
    // Short timeouts, because a random response can mean "busy", and the request is then repeated.
    retry: { attempts: 2, firstMs: 20, growth: 1 },
    window: 4,
    clock: systemClock,
  });
}

const commands = [0x0001, 0x0601, 0x2c02, 0x0a10, 0x0a11, 0x0a20, 0x0a22, 0x0a23, 0x0a40, 0x0a43, 0x0427, 0x042d];

test('random responses only cause known error codes and finite values', async () => {
  const answer = fc
    .tuple(fc.oneof({ weight: 3, arbitrary: fc.constant(0) }, fc.nat(255)), bytes(40))
    .map(([completion, data]) => Buffer.concat([Buffer.from([completion]), data]));
  await fc.assert(
    fc.property(fc.option(fc.constantFrom(...commands), { nil: undefined }), answer, async (command, bad) => {
      const bmc = openStrange({ command, answer: bad });
      try {
        const signal = deadline();
        const results = await Promise.allSettled([
          bmc.identity(signal),
          bmc.sensors(signal),
          bmc.chassis(signal),
          bmc.power(signal),
          bmc.eventLog(signal),
          bmc.powerSupplies(signal),
        ]);
        for (const result of results)
          if (result.status === 'rejected') expect(codeOf(result.reason)).not.toBe('internal');
        const [, scan] = results;
        if (scan.status === 'fulfilled')
          for (const { thresholds, value } of scan.value.sensors)
            expect([value ?? 0, ...Object.values(thresholds)].every(Number.isFinite)).toBe(true);
      } finally {
        await bmc.close();
      }
    }),
    { numRuns: 60 },
  );
});
