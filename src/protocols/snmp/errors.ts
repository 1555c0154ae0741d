import snmp from 'net-snmp';
import { type ErrorCode, SourceError } from '../../engine/errors.ts';

/** Properties of net-snmp's errors. */
interface SnmpError extends Error {
  readonly status?: number;
  readonly code?: number;
}

/** A secret could not be read. No request was sent, so the state of the agent is unknown. */
export class UnreadableCredentialsError extends SourceError {
  constructor(address: string, cause: unknown) {
    super('auth', `the credentials for ${address} cannot be read`, { cause });
  }
}

export const isTooBig = ({ name, status }: SnmpError): boolean =>
  name === 'RequestFailedError' && status === snmp.ErrorStatus.TooBig;

export const isTimeout = ({ name }: Error): boolean => name === 'RequestTimedOutError';

/** Occurs if the agent's clock was reset, for example by erasing its configuration. A new session resynchronises. */
export const isOutsideTimeWindow = ({ code, message, name }: SnmpError): boolean =>
  name === 'ResponseInvalidError' &&
  (code === snmp.ResponseInvalidCode.ENotInTimeWindow || /time window/i.test(message));

export function toSourceError(error: SnmpError, address: string, usesCommunity: boolean): SourceError {
  if (error instanceof SourceError) return error;
  const withCause = (code: ErrorCode, message: string) => new SourceError(code, message, { cause: error });
  if (isTimeout(error)) {
    const secret = usesCommunity ? 'the community' : 'the privacy protocol or key';
    return withCause('timeout', `no answer from ${address}: it is unreachable, or ${secret} is wrong`);
  }
  if (error.name === 'RequestFailedError') {
    const isForbidden =
      error.status === snmp.ErrorStatus.NoAccess || error.status === snmp.ErrorStatus.AuthorizationError;
    return withCause(isForbidden ? 'forbidden' : 'unavailable', `${address} rejects the request`);
  }
  if (error.code === snmp.ResponseInvalidCode.EAuthFailure || error.code === snmp.ResponseInvalidCode.ECouldNotDecrypt)
    return withCause('auth', `${address} rejects the user`);
  return withCause('protocol', `invalid response from ${address}`);
}
