import { SourceError } from '../../engine/errors.ts';
import { type IpmiRequest, netFns } from './message.ts';

export const getDeviceId: IpmiRequest = { netFn: netFns.app, command: 0x01 };

export type DeviceId = Readonly<ReturnType<typeof decodeDeviceId>>;

/** Decodes the response to Get Device ID (IPMI 2.0 §20.1). */
export function decodeDeviceId(data: Buffer) {
  if (data.length < 11) throw new SourceError('protocol', 'Get Device ID: the response is too short');
  const featureBits = data.readUInt8(5);
  const version = data.readUInt8(4);
  return {
    deviceId: data.readUInt8(0),
    /** For example `3.88`. The BMC encodes the major version in binary and the minor version in BCD. */
    firmware: `${data.readUInt8(2) & 0x7f}.${data.readUInt8(3).toString(16).padStart(2, '0')}`,
    ipmiVersion: `${version & 0x0f}.${version >> 4}`,
    /** IANA enterprise number. */
    manufacturerId: data.readUIntLE(6, 3) & 0x0f_ffff,
    productId: data.readUInt16LE(9),
    hasSensorDevice: (featureBits & 0x01) !== 0,
    hasSdrRepository: (featureBits & 0x02) !== 0,
    hasSel: (featureBits & 0x04) !== 0,
    hasFruInventory: (featureBits & 0x08) !== 0,
    hasChassis: (featureBits & 0x80) !== 0,
  };
}

/** IANA enterprise numbers of server manufacturers (https://www.iana.org/assignments/enterprise-numbers). */
const manufacturers: Readonly<Record<number, string>> = {
  2: 'IBM',
  11: 'HP',
  343: 'Intel',
  674: 'Dell',
  5771: 'Cisco',
  7244: 'Quanta',
  10368: 'Fujitsu',
  10876: 'Supermicro',
  15370: 'Gigabyte',
  19046: 'Lenovo',
  2011: 'Huawei',
  37945: 'Inspur',
  47196: 'HPE',
};

/** Name of the manufacturer, or its number if it is unknown. */
export const manufacturerName = ({ manufacturerId }: DeviceId): string =>
  manufacturers[manufacturerId] ?? String(manufacturerId);
