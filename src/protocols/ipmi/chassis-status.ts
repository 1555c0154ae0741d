import { SourceError } from '../../engine/errors.ts';
import { type IpmiRequest, netFns } from './message.ts';

export const getChassisStatus: IpmiRequest = { netFn: netFns.chassis, command: 0x01 };

export type ChassisStatus = Readonly<ReturnType<typeof decodeChassisStatus>>;

/** Decodes the response to Get Chassis Status (IPMI 2.0 §28.2): power state, last power event, miscellaneous state. */
export function decodeChassisStatus(data: Buffer) {
  if (data.length < 3) throw new SourceError('protocol', 'Get Chassis Status: the response is too short');
  const [power, , misc] = data as unknown as [number, number, number];
  return {
    isPowerOn: (power & 0x01) !== 0,
    isPowerOverloaded: (power & 0x02) !== 0,
    isInterlocked: (power & 0x04) !== 0,
    hasPowerFault: (power & 0x08) !== 0,
    hasPowerControlFault: (power & 0x10) !== 0,
    isIntruded: (misc & 0x01) !== 0,
    hasDriveFault: (misc & 0x04) !== 0,
    hasFanFault: (misc & 0x08) !== 0,
  };
}
