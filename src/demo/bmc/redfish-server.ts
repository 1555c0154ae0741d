import { randomUUID } from 'node:crypto';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { json } from 'node:stream/consumers';

export interface RedfishServerOptions {
  readonly user: string;
  readonly password: string;
  /** Called for every request. */
  resources(): Readonly<Record<string, object>>;
}

const SESSIONS_PATH = '/redfish/v1/SessionService/Sessions';

/** Requires Basic or session authentication for all resources except the service root (DSP0266 §13). */
export function createRedfishServer(options: RedfishServerOptions): Server {
  /** Tokens by the path of their session. */
  const tokens = new Map<string, string>();
  return createServer((request, response) => {
    const path = (request.url ?? '/').replace(/\?.*$/, '').replace(/(?<=.)\/$/, '');
    if (request.method === 'POST' && path === SESSIONS_PATH) void logIn(options, tokens, request, response);
    else if (path !== '/redfish/v1' && !isAuthenticated(options, tokens, request)) reply(response, 401, {});
    else if (request.method === 'DELETE') reply(response, tokens.delete(path) ? 204 : 404, {});
    else replyResource(response, path, options.resources()[path]);
  });
}

const replyResource = (response: ServerResponse, path: string, resource: object | undefined): void =>
  reply(response, resource ? 200 : 404, { '@odata.id': path, ...resource });

function reply(response: ServerResponse, status: number, body: object, headers: Record<string, string> = {}): void {
  response.writeHead(status, { 'content-type': 'application/json', ...headers });
  response.end(status === 204 ? undefined : JSON.stringify(body));
}

function isAuthenticated(
  { password, user }: RedfishServerOptions,
  tokens: ReadonlyMap<string, string>,
  request: IncomingMessage,
): boolean {
  const token = request.headers['x-auth-token'];
  if (typeof token === 'string') return [...tokens.values()].includes(token);
  return request.headers.authorization === `Basic ${Buffer.from(`${user}:${password}`).toString('base64')}`;
}

async function logIn(
  { password, user }: RedfishServerOptions,
  tokens: Map<string, string>,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const login = (await json(request)) as { UserName?: string; Password?: string };
  if (login.UserName !== user || login.Password !== password) return reply(response, 401, {});
  let id = 1;
  while (tokens.has(`${SESSIONS_PATH}/${id}`)) id++;
  const [path, token] = [`${SESSIONS_PATH}/${id}`, randomUUID()];
  tokens.set(path, token);
  reply(response, 201, { '@odata.id': path }, { 'x-auth-token': token, location: path });
}
