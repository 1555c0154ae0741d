import { createCipheriv, createDecipheriv, createHmac, randomBytes } from 'node:crypto';
import { sumOf } from '../../engine/lists.ts';
import type { RunCommand } from './commands.ts';

interface RmcpUser {
  readonly name: string;
  readonly password: string;
  /** Highest privilege: 2 USER, 3 OPERATOR, 4 ADMINISTRATOR. */
  readonly privilege: number;
}

export interface RmcpServerOptions {
  readonly users: readonly RmcpUser[];
  readonly run: RunCommand;
  readonly guid: Buffer;
  /** Supported authentication algorithms: 1 SHA-1 (suite 3), 3 SHA-256 (suite 17). */
  readonly algorithms: readonly number[];
  readonly bmcKey?: string | Buffer;
  readonly sessionLimit?: number;
  /** Rejects Set Session Privilege Level with this code, like BMCs that check a user's limit only at that command. */
  readonly setPrivilegeError?: number;
  /** Computes authentication codes over the privilege level instead of the whole role byte, as some boards do. */
  readonly hashesLevelOnly?: boolean;
  /** Time after which an unused session expires. */
  readonly idleMs?: number;
  readonly now?: () => number;
}

interface ServerSession {
  readonly id: number;
  readonly consoleId: number;
  readonly algorithm: number;
  /** Random numbers of the remote console, which is the client (RAKP 1), and of the BMC (RAKP 2). */
  consoleRandom: Buffer;
  bmcRandom: Buffer;
  /** Role byte, name length and user name: an input of the authentication codes. */
  roleAndName: Buffer;
  password: Buffer;
  /** Privilege level that RAKP 1 requested. The session starts at the level USER. */
  maxPrivilege: number;
  privilege: number;
  /** Set at the end of the login. */
  keys?: SessionKeys;
  sequence: number;
  lastUseMs: number;
}

interface SessionKeys {
  readonly signing: Buffer;
  readonly cipher: Buffer;
}

/** Hash function and length of the truncated authentication code, by authentication algorithm. */
const hashes: Readonly<Record<number, { name: string; codeBytes: number }>> = {
  1: { name: 'sha1', codeBytes: 12 },
  3: { name: 'sha256', codeBytes: 16 },
};

const le32 = (value: number): Buffer => Buffer.from(new Uint32Array([value]).buffer);
const padKey = (key: string | Buffer): Buffer => Buffer.concat([Buffer.from(key), Buffer.alloc(20)], 20);

/** The BMC side of RMCP+ (IPMI 2.0 §13), limited to the features that a monitoring client needs. */
export class RmcpServer {
  readonly #options: RmcpServerOptions;
  readonly #sessions = new Map<number, ServerSession>();
  #lastId = 0x4400;

  constructor(options: RmcpServerOptions) {
    this.#options = options;
  }

  /** Open sessions, including those that are being established. */
  get sessionCount(): number {
    return this.#sessions.size;
  }

  /** Deletes all sessions, as a restart does. */
  restart(): void {
    this.#sessions.clear();
  }

  /** Returns the response, or undefined for an invalid datagram, which real BMCs also ignore. */
  answer(datagram: Buffer): Buffer | undefined {
    if (datagram.length < 16 || datagram[0] !== 6 || datagram[3] !== 7) return undefined;
    if (datagram[4] === 0) return this.#answerSessionless(datagram.subarray(14));
    if (datagram[4] !== 6) return undefined;
    const payload = datagram.subarray(16, 16 + datagram.readUInt16LE(14));
    const type = (datagram[5] as number) & 0x3f;
    if (type === 0x10 && payload.length >= 32) return addSetupHeader(0x11, this.#openSession(payload));
    if (type === 0x12 && payload.length >= 28) return addSetupHeader(0x13, this.#answerRakp1(payload));
    if (type === 0x14 && payload.length >= 8) return this.#answerRakp3(payload);
    return type === 0 ? this.#answerInSession(datagram, payload) : undefined;
  }

  #answerSessionless(message: Buffer): Buffer | undefined {
    const [netFn, command] = [(message[1] ?? 0) >> 2, message[5]];
    if (netFn !== 6) return undefined;
    let data: number[] = [0xc1];
    if (command === 0x37) data = [0, ...this.#options.guid];
    if (command === 0x38) data = [0, 1, 0x80, 0x04, 0x02, 0, 0, 0, 0];
    if (command === 0x54) data = [0, 1, ...this.#options.algorithms.flatMap(cipherSuiteRecord)];
    const response = buildResponse(message, data);
    return Buffer.concat([Buffer.from([6, 0, 0xff, 7, 0, 0, 0, 0, 0, 0, 0, 0, 0, response.length]), response]);
  }

  #openSession(payload: Buffer): Buffer {
    const [tag, consoleId] = [payload[0] as number, payload.readUInt32LE(4)];
    const algorithm = payload[12] as number;
    this.#expireSessions();
    if (!this.#options.algorithms.includes(algorithm)) return Buffer.from([tag, 0x04]);
    if (payload[20] !== (algorithm === 1 ? 1 : 4)) return Buffer.from([tag, 0x05]);
    if (payload[28] !== 1) return Buffer.from([tag, 0x10]);
    if (this.#sessions.size >= (this.#options.sessionLimit ?? 63)) return Buffer.from([tag, 0x01]);
    const id = ++this.#lastId;
    const empty = Buffer.alloc(0);
    this.#sessions.set(id, {
      id,
      consoleId,
      algorithm,
      maxPrivilege: 0,
      privilege: 2,
      sequence: 0,
      lastUseMs: this.#now(),
      consoleRandom: empty,
      bmcRandom: empty,
      roleAndName: empty,
      password: empty,
    });
    return Buffer.concat([Buffer.from([tag, 0, 4, 0]), le32(consoleId), le32(id), payload.subarray(8, 32)]);
  }

  #answerRakp1(payload: Buffer): Buffer {
    const tag = payload[0] as number;
    const session = this.#sessions.get(payload.readUInt32LE(4));
    if (!session) return Buffer.from([tag, 0x02]);
    const name = payload.subarray(28, 28 + (payload[27] as number)).toString('latin1');
    const user = this.#options.users.find((candidate) => candidate.name === name);
    const role = payload[24] as number;
    if (!user || (role & 0x0f) > user.privilege) {
      this.#sessions.delete(session.id);
      return Buffer.from([tag, user ? 0x09 : 0x0d]);
    }
    session.consoleRandom = Buffer.from(payload.subarray(8, 24));
    session.bmcRandom = randomBytes(16);
    const level = role & 0x0f;
    const hashedRole = this.#options.hashesLevelOnly ? level : role;
    session.roleAndName = Buffer.from([hashedRole, name.length, ...Buffer.from(name, 'latin1')]);
    session.password = padKey(user.password);
    session.maxPrivilege = level;
    const { bmcRandom, consoleId, consoleRandom, id, password, roleAndName } = session;
    const { guid } = this.#options;
    const code = digest(session, password, le32(consoleId), le32(id), consoleRandom, bmcRandom, guid, roleAndName);
    return Buffer.concat([Buffer.from([tag, 0, 0, 0]), le32(consoleId), bmcRandom, guid, code]);
  }

  /** A console that aborts the login gets no response (§13.22). */
  #answerRakp3(payload: Buffer): Buffer | undefined {
    if (payload[1] === 0) return addSetupHeader(0x15, this.#finishLogin(payload));
    this.#sessions.delete(payload.readUInt32LE(4));
    return undefined;
  }

  #finishLogin(payload: Buffer): Buffer {
    const tag = payload[0] as number;
    const session = this.#sessions.get(payload.readUInt32LE(4));
    if (!session) return Buffer.from([tag, 0x02]);
    const { bmcRandom, consoleId, consoleRandom, id, password, roleAndName } = session;
    if (!payload.subarray(8).equals(digest(session, password, bmcRandom, le32(consoleId), roleAndName))) {
      this.#sessions.delete(id);
      return Buffer.from([tag, 0x0f]);
    }
    const { bmcKey, guid } = this.#options;
    const loginKey = bmcKey === undefined ? password : padKey(bmcKey);
    const sessionKey = digest(session, loginKey, consoleRandom, bmcRandom, roleAndName);
    session.keys = {
      signing: digest(session, sessionKey, Buffer.alloc(20, 1)),
      cipher: digest(session, sessionKey, Buffer.alloc(20, 2)).subarray(0, 16),
    };
    const code = digest(session, sessionKey, consoleRandom, le32(id), guid).subarray(0, hashOf(session).codeBytes);
    return Buffer.concat([Buffer.from([tag, 0, 0, 0]), le32(consoleId), code]);
  }

  #answerInSession(datagram: Buffer, payload: Buffer): Buffer | undefined {
    this.#expireSessions();
    const session = this.#sessions.get(datagram.readUInt32LE(6));
    if (!session?.keys || payload.length < 32) return undefined;
    const { keys } = session;
    const { codeBytes } = hashOf(session);
    const expectedCode = digest(session, keys.signing, datagram.subarray(4, -codeBytes)).subarray(0, codeBytes);
    if (!datagram.subarray(-codeBytes).equals(expectedCode)) return undefined;
    session.lastUseMs = this.#now();
    const message = decrypt(keys.cipher, payload);
    const [netFn, command] = [(message[1] as number) >> 2, message[5] as number];
    const data = message.subarray(6, -1);
    const isClosing = netFn === 6 && command === 0x3c;
    if (isClosing) this.#sessions.delete(session.id);
    const result = isClosing ? [0] : this.#run(session, netFn, command, data);
    return encryptAndSign(session, keys, buildResponse(message, result));
  }

  /** Handles Set Session Privilege Level (§22.18), and passes all other commands to `options.run`. */
  #run(session: ServerSession, netFn: number, command: number, data: Buffer): number[] {
    if (netFn !== 6 || command !== 0x3b) return this.#options.run(netFn, command, data, session.privilege);
    const level = data[0] ?? 0;
    if (this.#options.setPrivilegeError !== undefined) return [this.#options.setPrivilegeError];
    if (level > session.maxPrivilege) return [0x81];
    if (level !== 0) session.privilege = level;
    return [0, session.privilege];
  }

  #expireSessions(): void {
    const expiredBefore = this.#now() - (this.#options.idleMs ?? 60_000);
    for (const { id, lastUseMs } of this.#sessions.values()) if (lastUseMs < expiredBefore) this.#sessions.delete(id);
  }

  #now(): number {
    return this.#options.now?.() ?? Date.now();
  }
}

const hashOf = ({ algorithm }: ServerSession) => hashes[algorithm] as { name: string; codeBytes: number };

function digest(session: ServerSession, key: Buffer, ...chunks: Buffer[]): Buffer {
  return createHmac(hashOf(session).name, key).update(Buffer.concat(chunks)).digest();
}

const cipherSuiteRecord = (algorithm: number): number[] =>
  algorithm === 3 ? [0xc0, 17, 0x03, 0x44, 0x81] : [0xc0, 3, 0x01, 0x41, 0x81];

/** Adds the header of a message that establishes a session. */
function addSetupHeader(type: number, payload: Buffer): Buffer {
  const header = Buffer.from([6, 0, 0xff, 7, 6, type, 0, 0, 0, 0, 0, 0, 0, 0, payload.length, 0]);
  return Buffer.concat([header, payload]);
}

function buildResponse(request: Buffer, data: readonly number[]): Buffer {
  const checksum = (bytes: readonly number[]): number => -sumOf(bytes, (byte) => byte) & 0xff;
  const header = [request[3] as number, ((request[1] as number) & 0xfc) + 4];
  const body = [request[0] as number, request[4] as number, request[5] as number, ...data];
  return Buffer.from([...header, checksum(header), ...body, checksum(body)]);
}

function decrypt(key: Buffer, payload: Buffer): Buffer {
  const cipher = createDecipheriv('aes-128-cbc', key, payload.subarray(0, 16)).setAutoPadding(false);
  const plain = cipher.update(payload.subarray(16));
  return plain.subarray(0, plain.length - 1 - (plain.at(-1) as number));
}

function encryptAndSign(session: ServerSession, keys: SessionKeys, message: Buffer): Buffer {
  const paddingLength = (16 - ((message.length + 1) % 16)) % 16;
  const padding = Array.from({ length: paddingLength }, (_, index) => index + 1);
  const plain = Buffer.from([...message, ...padding, paddingLength]);
  const iv = randomBytes(16);
  const cipher = createCipheriv('aes-128-cbc', keys.cipher, iv).setAutoPadding(false);
  const payload = Buffer.concat([iv, cipher.update(plain)]);
  session.sequence++;
  const signed = Buffer.concat([
    Buffer.from([6, 0xc0]),
    le32(session.consoleId),
    le32(session.sequence),
    Buffer.from([payload.length & 0xff, payload.length >> 8]),
    payload,
    // Two pad bytes, the pad length and the next header field make the signed length a multiple of four.
    Buffer.from([0xff, 0xff, 2, 7]),
  ]);
  const code = digest(session, keys.signing, signed).subarray(0, hashOf(session).codeBytes);
  return Buffer.concat([Buffer.from([6, 0, 0xff, 7]), signed, code]);
}
