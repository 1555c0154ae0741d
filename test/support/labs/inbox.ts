import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { simpleParser } from 'mailparser';
import { SMTPServer } from 'smtp-server';

export interface Mail {
  readonly at: number;
  readonly to: string;
  readonly subject: string;
  readonly text: string;
  readonly html: string;
  /** Whether the connection was encrypted and authenticated. */
  readonly secure: boolean;
  readonly user: string;
}

export interface Page {
  readonly at: number;
  readonly routing_key: string;
  readonly event_action: 'trigger' | 'resolve';
  readonly dedup_key: string;
  readonly payload: {
    readonly summary: string;
    readonly severity: string;
    readonly class: string;
    readonly component: string;
    readonly custom_details: Readonly<Record<string, string>>;
  };
  readonly links?: readonly { readonly href: string; readonly text: string }[];
}

/** A mail server that requires STARTTLS and a login, and a stub of a pager service. */
export interface Inbox {
  readonly smtpPort: number;
  readonly httpPort: number;
  readonly mails: readonly Mail[];
  readonly pages: readonly Page[];
  /** Number of requests to `/ping`, the dead man's switch. */
  readonly pings: () => number;
  /** Number of times that the pager returns 503 before it accepts an event. */
  refuse(times: number): void;
  readonly refused: () => number;
  close(): Promise<void>;
}

interface Options {
  readonly certificate: string;
  readonly key: string;
  readonly user: string;
  readonly password: string;
  /** Address of the mail server; loopback by default. */
  readonly host?: string;
  /** Port on which the mail server starts with TLS instead of STARTTLS. */
  readonly tlsPort?: number;
}

export async function openInbox(options: Options): Promise<Inbox> {
  const mails: Mail[] = [];
  const pages: Page[] = [];
  let pings = 0;
  let remainingRefusals = 0;
  let refused = 0;
  const smtp = mailServer(options, mails);
  // An Alertmanager that is stopped during a TLS handshake resets its connection.
  smtp.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'ECONNRESET') throw error;
  });
  const http = createServer((request, response) => {
    const chunks: Buffer[] = [];
    request.on('data', (chunk: Buffer) => chunks.push(chunk));
    request.on('end', () => {
      if (request.url === '/ping') pings++;
      else if (remainingRefusals > 0) {
        remainingRefusals--;
        refused++;
        response.statusCode = 503;
      } else {
        const event = JSON.parse(Buffer.concat(chunks).toString()) as Omit<Page, 'at'>;
        pages.push({ ...event, at: Date.now() });
        response.statusCode = 202;
        response.setHeader('content-type', 'application/json');
        response.write(JSON.stringify({ status: 'success', message: 'Event processed', dedup_key: event.dedup_key }));
      }
      response.end();
    });
  });
  // Otherwise, Alertmanager may send a request while Node closes the idle connection.
  http.keepAliveTimeout = 0;
  const smtpPort = await listen(smtp.server as unknown as Server, options.host, options.tlsPort);
  const httpPort = await listen(http);
  return {
    smtpPort,
    httpPort,
    mails,
    pages,
    pings: () => pings,
    refuse: (times) => {
      remainingRefusals = times;
    },
    refused: () => refused,
    close: async () => {
      http.closeAllConnections();
      await Promise.all([
        new Promise<void>((resolve) => http.close(() => resolve())),
        new Promise<void>((resolve) => smtp.close(resolve)),
      ]);
    },
  };
}

function mailServer({ certificate, key, password, tlsPort, user }: Options, mails: Mail[]): SMTPServer {
  return new SMTPServer({
    cert: certificate,
    key,
    secure: tlsPort !== undefined,
    authOptional: false,
    onAuth: (auth, session, done) => {
      const isAuthenticated = session.secure && auth.username === user && auth.password === password;
      done(isAuthenticated ? null : new Error('wrong login'), isAuthenticated ? { user: auth.username } : undefined);
    },
    onData: (stream, session, done) => {
      simpleParser(stream)
        .then((mail) => {
          mails.push({
            at: Date.now(),
            to: session.envelope.rcptTo.map(({ address }) => address).join(),
            subject: mail.subject ?? '',
            text: mail.text ?? '',
            html: mail.html || '',
            secure: session.secure,
            user: String(session.user ?? ''),
          });
          done();
        })
        .catch(done);
    },
  });
}

function listen(server: Server, host = '127.0.0.1', port = 0): Promise<number> {
  return new Promise((resolve, reject) => {
    server.on('error', reject);
    server.listen(port, host, () => resolve((server.address() as AddressInfo).port));
  });
}
