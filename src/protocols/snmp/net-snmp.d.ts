/** net-snmp 3.29 ships no types, and @types/net-snmp lacks the newer errors. Declares only the API that is used. */
declare module 'net-snmp' {
  export interface Varbind {
    readonly oid: string;
    readonly type: number;
    readonly value: unknown;
  }

  export interface Session {
    get(oids: readonly string[], done: (error: Error | null, varbinds?: readonly Varbind[]) => void): void;
    getBulk(
      oids: readonly string[],
      nonRepeaters: number,
      maxRepetitions: number,
      done: (error: Error | null, varbinds?: readonly (readonly Varbind[])[]) => void,
    ): void;
    cancelRequests(error: Error): void;
    close(): void;
    on(event: 'error', listener: (error: Error) => void): void;
  }

  export interface SocketModule {
    createSocket(): unknown;
  }

  export interface SessionOptions {
    readonly version: number;
    readonly timeout: number;
    readonly retries: number;
    readonly idBitsSize: number;
    readonly context?: string;
    readonly dgramModule: SocketModule;
  }

  export interface User {
    readonly name: string;
    readonly level: number;
    readonly authProtocol?: string;
    readonly authKey?: string;
    readonly privProtocol?: string;
    readonly privKey?: string;
  }

  const snmp: {
    readonly Version2c: number;
    readonly Version3: number;
    readonly SecurityLevel: { readonly noAuthNoPriv: number; readonly authNoPriv: number; readonly authPriv: number };
    readonly AuthProtocols: Readonly<Record<string, string>>;
    readonly PrivProtocols: Readonly<Record<string, string>>;
    readonly ObjectType: Readonly<Record<'Counter64' | 'NoSuchObject' | 'NoSuchInstance' | 'EndOfMibView', number>>;
    readonly ErrorStatus: Readonly<Record<'TooBig' | 'NoAccess' | 'AuthorizationError', number>>;
    readonly ResponseInvalidCode: Readonly<Record<'EAuthFailure' | 'ECouldNotDecrypt' | 'ENotInTimeWindow', number>>;
    createSession(host: string, community: string, options: SessionOptions): Session;
    createV3Session(host: string, user: User, options: SessionOptions): Session;
  };
  export default snmp;
}
