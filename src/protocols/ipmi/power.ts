import { SourceError } from '../../engine/errors.ts';
import { type IpmiRequest, netFns } from './message.ts';

const DCMI_GROUP = 0xdc;
const SYSTEM_POWER_STATISTICS = 0x01;

export const getPowerReading: IpmiRequest = {
  netFn: netFns.dcmi,
  command: 0x02,
  data: [DCMI_GROUP, SYSTEM_POWER_STATISTICS, 0x00, 0x00],
};

export type PowerReading = Readonly<NonNullable<ReturnType<typeof decodePowerReading>>>;

/**
 * Decodes the response to Get Power Reading (DCMI 1.5 §6.6.1). Returns undefined if the measurement is disabled. All
 * values are in watts. Minimum, maximum and average refer to the sampling period of the BMC.
 */
export function decodePowerReading(data: Buffer) {
  if (data.length < 18 || data[0] !== DCMI_GROUP)
    throw new SourceError('protocol', 'DCMI Get Power Reading: invalid response');
  if ((data.readUInt8(17) & 0x40) === 0) return undefined;
  return {
    current: data.readUInt16LE(1),
    minimum: data.readUInt16LE(3),
    maximum: data.readUInt16LE(5),
    average: data.readUInt16LE(7),
  };
}

/** I²C addresses of the power supplies in Supermicro servers, in 8-bit form. */
export const supermicroPsuAddresses = [0x78, 0x7a] as const;

const MASTER_WRITE_READ = 0x52;
/** Private bus 3 of the BMC. */
const PSU_BUS = 0x07;
const READ_INPUT_POWER = 0x97;

/** Master Write-Read request (IPMI 2.0 §22.11) for the input power of a power supply (PMBus command READ_PIN). */
export const inputPowerRequest = (address: number): IpmiRequest => ({
  netFn: netFns.app,
  command: MASTER_WRITE_READ,
  data: [PSU_BUS, address, 2, READ_INPUT_POWER],
});

/** LINEAR11 (PMBus 1.3 part II §7.3) consists of a signed 5-bit exponent and a signed 11-bit mantissa. */
export function decodeLinear11(data: Buffer): number | undefined {
  if (data.length < 2) return undefined;
  const word = data.readInt16LE(0);
  const exponent = word >> 11;
  const mantissa = (word << 21) >> 21;
  return mantissa * 2 ** exponent;
}
