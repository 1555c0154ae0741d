import { createHmac, timingSafeEqual } from 'node:crypto';
import { SourceError } from '../../engine/errors.ts';
import { decodeAuthDone, decodeChallenge, encodeAuthenticate, encodeAuthRequest, type Identity } from './cephx.ts';
import { type EntityAddress, isSameSocket } from './entity-address.ts';
import { type Frame, tags } from './frame.ts';
import { splitConnectionSecret } from './frame-secure.ts';
import type { FrameStream, Handshake } from './frame-stream.ts';
import {
  BANNER_BYTES,
  banner,
  checkBanner,
  decodeAuthBadMethod,
  decodeAuthDoneFrame,
  decodeAuthReplyMore,
  decodeHello,
  decodeMissingFeatures,
  decodeServerIdent,
  ENTITY_MON,
  encodeAuthRequestFrame,
  encodeClientIdent,
  encodeHello,
  type Mode,
  messengerAddress,
  PACIFIC_FEATURES,
} from './handshake.ts';
import type { CephKey } from './key.ts';
import { blob } from './wire.ts';

export interface Credentials {
  /** Such as `client.rackwatch`. */
  readonly entity: string;
  readonly key: CephKey;
}

export interface LoginOptions {
  readonly credentials: Credentials;
  /** Identity from the previous login; undefined for the first one. */
  readonly previous: Identity | undefined;
  /** Accepted modes in order of preference. */
  readonly modes: readonly Mode[];
  /** Address that the client connected to. */
  readonly target: { readonly host: string; readonly port: number };
  readonly maxFrameBytes: number;
  readonly random: (count: number) => Buffer;
}

const EACCES = -13;
const EOPNOTSUPP = -95;

/**
 * Logs in over a new connection. Afterwards the client can send commands.
 * @throws SourceError `auth` for a wrong key, an unknown user or a user without monitor capabilities, `unsupported` for
 * an unsupported messenger version, mode or feature, `unavailable` if the monitor is not in the quorum, `protocol` if
 * the peer is not the expected monitor
 */
export async function login(
  frames: FrameStream,
  options: LoginOptions,
): Promise<{ readonly identity: Identity; readonly mode: Mode }> {
  const clientAddress = await exchangeHello(frames, options);
  const { identity, connectionSecret, mode } = await authenticate(frames, options);
  if (mode === 'secure' && !connectionSecret)
    throw new SourceError('protocol', 'secure mode without a connection secret');
  const keys = mode === 'secure' && connectionSecret ? splitConnectionSecret(connectionSecret) : undefined;
  const handshake = frames.endHandshake(keys, options.maxFrameBytes);
  await exchangeSignatures(frames, handshake, identity.sessionKey.secret);
  await exchangeIdents(frames, clientAddress, identity.globalId, options);
  return { identity, mode };
}

/** Returns the client's address as reported by the monitor. */
async function exchangeHello(frames: FrameStream, { target }: LoginOptions): Promise<EntityAddress> {
  frames.write(banner);
  frames.send(tags.hello, encodeHello(messengerAddress(target.host, target.port)));
  checkBanner(await frames.readRawBytes(BANNER_BYTES));
  const { entity, clientAddress } = decodeHello(payloadOf(await frames.next(), tags.hello));
  if (entity !== ENTITY_MON) throw new SourceError('protocol', `not a monitor but a daemon of type ${entity}`);
  if (!clientAddress.socket) throw new SourceError('protocol', "the monitor does not report this client's address");
  return clientAddress;
}

async function authenticate(
  frames: FrameStream,
  { credentials: { entity, key }, previous, modes, random }: LoginOptions,
) {
  const id = entity.replace(/^client\./, '');
  const request = encodeAuthRequest(id, previous?.globalId ?? 0n);
  frames.send(tags.authRequest, encodeAuthRequestFrame(modes, request));
  const challengeFrame = await Promise.race([frames.next(), frames.closed.then(throwNotInQuorum)]);
  const challenge = decodeChallenge(decodeAuthReplyMore(payloadOf(challengeFrame, tags.authReplyMore)));
  const clientChallenge = random(8).readBigUInt64LE();
  frames.send(tags.authRequestMore, blob(encodeAuthenticate(key, challenge, clientChallenge, previous)));
  const { globalId, mode, payload } = decodeAuthDoneFrame(payloadOf(await frames.next(), tags.authDone));
  if (mode === undefined || !modes.includes(mode))
    throw new SourceError('protocol', 'the monitor chose a mode that was not offered');
  return { ...decodeAuthDone(payload, globalId, key, previous), mode };
}

/** A monitor outside the quorum sends its banner, and closes the connection when the client logs in. */
function throwNotInQuorum(reason: SourceError): never {
  if (reason.code !== 'connect') throw reason;
  throw new SourceError('unavailable', 'closed the connection during the login: not in the quorum', { cause: reason });
}

/** Each side signs the bytes that it received. */
async function exchangeSignatures(frames: FrameStream, handshake: Handshake, sessionKey: Buffer): Promise<void> {
  const sign = (bytes: readonly Buffer[]) => createHmac('sha256', sessionKey).update(Buffer.concat(bytes)).digest();
  const expected = sign(handshake.sent);
  frames.send(tags.authSignature, sign(handshake.received));
  const signature = payloadOf(await frames.next(), tags.authSignature);
  if (signature.length !== expected.length || !timingSafeEqual(signature, expected))
    throw new SourceError('protocol', 'wrong signature: the messages were modified in transit');
}

async function exchangeIdents(
  frames: FrameStream,
  clientAddress: EntityAddress,
  globalId: bigint,
  { target, random }: LoginOptions,
): Promise<void> {
  const { host = '' } = clientAddress.socket ?? {};
  const client = messengerAddress(host, 0, random(4).readUInt32LE());
  const monitor = messengerAddress(target.host, target.port);
  const identify = async (features: bigint) => {
    frames.send(tags.clientIdent, encodeClientIdent(client, monitor, globalId, features));
    return frames.next();
  };
  let answer = await identify(PACIFIC_FEATURES);
  // Newer releases require more features for their maps. The client can claim them, because it decodes no maps.
  if (answer.tag === tags.identMissingFeatures)
    answer = await identify(PACIFIC_FEATURES | decodeMissingFeatures(payloadOf(answer, tags.identMissingFeatures)));
  const addresses = decodeServerIdent(payloadOf(answer, tags.serverIdent));
  if (!addresses.some((address) => isSameSocket(address, monitor)))
    throw new SourceError('protocol', 'the address that the monitor reports differs from the configured one');
}

function payloadOf({ tag, segments: [payload] }: Frame, expectedTag: number): Buffer {
  if (tag === expectedTag && payload) return payload;
  if (tag === tags.authBadMethod && payload) throw explainRefusal(payload);
  if (tag === tags.identMissingFeatures)
    throw new SourceError('unsupported', 'the monitor still reports missing features after the client added them');
  throw new SourceError('protocol', `received frame ${tag} instead of ${expectedTag}`);
}

function explainRefusal(payload: Buffer): SourceError {
  const { result, allowedModes } = decodeAuthBadMethod(payload);
  if (result === EACCES)
    return new SourceError(
      'auth',
      'the monitor rejects the login: unknown user, wrong key, or no permission for monitors',
    );
  if (result === EOPNOTSUPP)
    return new SourceError('unsupported', `the monitor only allows the mode ${allowedModes.join(', ') || 'unknown'}`);
  return new SourceError('auth', `the monitor rejects the login with error ${result}`);
}
