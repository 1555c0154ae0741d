import { type ErrorCode, SourceError } from '../../engine/errors.ts';
import type { IpmiRequest } from './message.ts';

/** RMCP+ and RAKP message status codes (IPMI 2.0 §13.24, table 13-15). */
const statusErrors: Readonly<Record<number, readonly [code: ErrorCode, meaning: string]>> = {
  1: ['unavailable', 'no free session: other programs leave sessions open, or too many clients use this BMC'],
  2: ['protocol', 'invalid session id'],
  3: ['protocol', 'invalid payload type'],
  4: ['unsupported', 'invalid authentication algorithm: the cipher suite is not offered'],
  5: ['unsupported', 'invalid integrity algorithm: the cipher suite is not offered'],
  6: ['unsupported', 'no matching authentication payload'],
  7: ['unsupported', 'no matching integrity payload'],
  8: ['protocol', 'inactive session id'],
  9: ['forbidden', 'invalid role: this privilege level is not permitted for the user'],
  10: ['forbidden', 'unauthorized role or privilege level'],
  11: ['unavailable', 'no free session for this role'],
  12: ['auth', 'invalid name length'],
  13: ['auth', 'unauthorized name: the user is unknown or not enabled for the LAN channel'],
  14: ['auth', 'unauthorized GUID'],
  15: ['auth', 'invalid integrity check value: the password or the BMC key (Kg) is wrong'],
  16: ['unsupported', 'invalid confidentiality algorithm: the cipher suite is not offered'],
  17: ['unsupported', 'no cipher suite matches'],
  18: ['protocol', 'illegal or unrecognized parameter'],
};

/** Whether the status rejects only this cipher suite, so that another suite may work. */
export const isSuiteRefusal = (status: number): boolean => [4, 5, 16, 17].includes(status);

/** @param step name of the handshake message that the BMC rejected */
export function statusToError(step: string, status: number): SourceError {
  const [code, meaning] = statusErrors[status] ?? ['protocol', 'unknown status'];
  return new SourceError(code, `${step} rejected with status ${hex(status)}: ${meaning}`);
}

/** Completion codes (§5.2, table 5-2) that the client checks for by name. */
export const completionCodes = {
  ok: 0x00,
  busy: 0xc0,
  timeout: 0xc3,
  reservationLost: 0xc5,
  requestLength: 0xc7,
  requestTooLong: 0xc8,
  outOfRange: 0xc9,
  cannotReturnBytes: 0xca,
  notPresent: 0xcb,
  invalidField: 0xcc,
  illegalForSensor: 0xcd,
  notInThisState: 0xd5,
  unspecified: 0xff,
} as const;

const completionErrors: Readonly<Record<number, readonly [code: ErrorCode, meaning: string]>> = {
  192: ['unavailable', 'node busy'],
  193: ['unsupported', 'invalid command: this BMC does not support it'],
  194: ['unsupported', 'command not valid for this LUN'],
  195: ['unavailable', 'timeout in the BMC'],
  197: ['unavailable', 'reservation lost'],
  203: ['not_found', 'sensor, data or record not present'],
  204: ['unsupported', 'invalid data field in the request'],
  205: ['unsupported', 'command illegal for this sensor or record'],
  206: ['unavailable', 'no response could be provided'],
  208: ['unavailable', 'the SDR repository is being updated'],
  209: ['unavailable', 'the firmware is being updated'],
  210: ['unavailable', 'the BMC is starting'],
  211: ['unavailable', 'destination not reached'],
  212: ['forbidden', 'insufficient privilege level'],
  213: ['unavailable', 'not possible in the present state'],
  214: ['unsupported', 'sub-function disabled'],
};

/** The BMC responded to a command with a completion code other than `ok`. */
export class CompletionError extends SourceError {
  readonly completionCode: number;

  constructor(command: string, completionCode: number) {
    const [code, meaning] = completionErrors[completionCode] ?? ['protocol', 'unexpected error'];
    super(code, `${command}: completion code ${hex(completionCode)}: ${meaning}`);
    this.completionCode = completionCode;
  }
}

const hex = (byte: number): string => `${byte.toString(16).padStart(2, '0').toUpperCase()}h`;

/** Identifies a command in error messages: `netFn 04h, command 2Dh`. */
export const formatCommand = ({ netFn, command }: IpmiRequest): string =>
  `netFn ${hex(netFn)}, command ${hex(command)}`;
