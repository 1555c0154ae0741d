import type { Identity } from '../tls/identity.ts';

/** The daemon's response in `text`, or the reason why it did not respond in `silence`. */
export type Reply =
  | { readonly text: string; readonly silence?: never; readonly hasTimedOut?: never }
  | { readonly text?: never; readonly silence: string; readonly hasTimedOut?: true };

/** The administration interface of a daemon such as unbound, NSD or HAProxy. */
export interface ControlChannel {
  /** @throws SourceError if the state of the daemon cannot be determined */
  ask(signal: AbortSignal): Promise<Reply>;
}

/** A unix socket, or a TCP port with or without mutual TLS. */
export type ControlAddress =
  | { readonly socket: string }
  | { readonly host: string; readonly port: number; readonly identity?: never }
  | {
      readonly host: string;
      readonly port: number;
      readonly identity: Identity;
      /** The server's certificate, which also signed the client certificate. */
      readonly ca: string;
      /** Name in the server's certificate. */
      readonly servername: string;
    };
