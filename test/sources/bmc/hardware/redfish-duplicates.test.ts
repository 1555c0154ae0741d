import { expect, test } from 'vitest';
import { serialOf } from '../../../../src/protocols/drive.ts';
import { type ListedComponent, mergeDuplicates } from '../../../../src/sources/bmc/hardware/redfish-duplicates.ts';

let resources = 0;
const drive = (id: string, properties: Partial<ListedComponent> = {}): ListedComponent => ({
  kind: 'drive',
  name: 'SSD',
  id,
  health: 'ok',
  isSimpleStorage: false,
  path: `/${++resources}`,
  ...properties,
});
const idsOf = (...all: readonly ListedComponent[]) => mergeDuplicates(all).map(({ id }) => id);

test('a part in two lists is exposed once, with all known properties and the worst health', () => {
  const rich = drive('1.DE00.0', { serial: 'S1', lifeLeftRatio: 0.9 });
  const poor = drive('DE00.0', { serial: 'S1', health: 'critical' });
  expect(mergeDuplicates([poor, rich])).toEqual([
    {
      kind: 'drive',
      name: 'SSD',
      id: '1.DE00.0',
      health: 'critical',
      lifeLeftRatio: 0.9,
      aliases: [{ id: 'DE00.0', name: 'SSD' }],
    },
  ]);
});

test('a part keeps its id if one of the lists no longer has its health', () => {
  const { health: _, ...silent } = drive('1.A.0', { serial: 'S1' });
  expect(idsOf(silent, drive('C.0', { serial: 'S1' }))).toEqual(['1.A.0']);
});

test('two entries in one list are two parts, whatever their serial numbers', () => {
  expect(idsOf(drive('1.A.0', { serial: 'S1' }), drive('1.A.1', { serial: 'S1' }))).toEqual(['1.A.0', '1.A.1']);
});

test('parts without a serial number are only the same if their id and name are equal', () => {
  expect(idsOf(drive('1.A.0'), drive('2.A.0'))).toEqual(['1.A.0', '2.A.0']);
  expect(idsOf(drive('1.A.0'), drive('1.A.0'))).toEqual(['1.A.0']);
  expect(idsOf(drive('1.A.0', { path: '/1' }), drive('1.A.0', { path: '/1' }))).toHaveLength(2);
});

test('SimpleStorage repeats drives by name, and lists a backplane', () => {
  const simple = { isSimpleStorage: true };
  expect(
    idsOf(
      ...[drive('1.C.0', { serial: 'S0' }), drive('1.C.1', { serial: 'S1' })],
      ...[drive('1.C.SSD', simple), drive('1.C.SSD 2', simple), drive('1.C.BP', { ...simple, name: 'Backplane' })],
      drive('1.sata.0', { ...simple, name: 'SATA' }),
    ),
  ).toEqual(['1.C.0', '1.C.1', '1.sata.0']);
});

test.each([undefined, '', 'N/A', '00000000', 'Not Available', 'None'])('%s is not a serial number', (text) => {
  expect(serialOf(text)).toBeUndefined();
});

test('a drive that lacks its serial number in one of two lists is exposed once', () => {
  const details = { slot: '3', model: 'MZ7' };
  const [storage, chassis] = [
    { path: '/redfish/v1/systems/1/storage/a/drives/3' },
    { path: '/redfish/v1/chassis/1/drives/3' },
  ];
  const inStorage = drive('1.A.3', { ...storage, details, serial: 'S3' });
  expect(idsOf(inStorage, drive('1.3', { ...chassis, details }))).toEqual(['1.A.3']);
  expect(idsOf(inStorage, drive('1.4', { ...chassis, details: { ...details, slot: '4' } }))).toEqual(['1.A.3', '1.4']);
  expect(idsOf(inStorage, drive('1.B.3', { details }))).toEqual(['1.A.3', '1.B.3']);
  expect(idsOf(drive('1.3', { serial: 'S3' }), drive('1.3'))).toEqual(['1.3']);
});
