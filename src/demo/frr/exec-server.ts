import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { json } from 'node:stream/consumers';
import { delay } from '../../engine/clock.ts';
import { answer } from './answers.ts';
import { type DemoRouter, type RoutingModel, routers } from './model.ts';

const VTYSH_STARTUP_MS = 40;

interface VtyshRun {
  readonly stdout: string;
  readonly exitCode: number;
  readonly endsAt: number;
}

/** Simulates the LXD endpoints that rackwatch uses to run vtysh in a router: exec with `record-output`. */
export function createExecApi(model: RoutingModel): Server {
  const runs = new Map<string, VtyshRun>();
  return createServer((request, response) => {
    handle(model, runs, request, response).catch(() => response.destroy());
  });
}

async function handle(
  model: RoutingModel,
  runs: Map<string, VtyshRun>,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const { pathname } = new URL(request.url ?? '/', 'http://lxd');
  const [, , kind, name = '', action] = pathname.split('/');
  if (kind === 'instances' && action === 'exec') return startRun(model, runs, name, request, response);
  if (kind === 'operations' && action === 'wait') return awaitRun(runs, name, response);
  const id = /exec_(\d+)\.std/.exec(pathname)?.[1] ?? '';
  const run = runs.get(id);
  if (!run) return sendError(response, 404, 'Not Found');
  if (request.method === 'DELETE') {
    // The client deletes stderr last.
    if (pathname.endsWith('.stderr')) runs.delete(id);
    return sendJson(response, 200, { type: 'sync', status_code: 200, metadata: {} });
  }
  response.setHeader('content-type', 'application/octet-stream');
  response.end(pathname.endsWith('.stdout') ? run.stdout : '');
}

let runCount = 0;

async function startRun(
  model: RoutingModel,
  runs: Map<string, VtyshRun>,
  name: string,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const { command } = (await json(request)) as { command: readonly string[] };
  const router = routers.find((candidate) => candidate.name === name);
  if (!router) return sendError(response, 404, 'Instance not found');
  // LXD forwards the request to the router's member, and waits for it.
  if (model.state.isSilent(router.instance)) return;
  if (!model.isRunning(router)) return sendError(response, 400, 'Instance is not running');
  const id = String(++runCount);
  runs.set(id, { ...runVtysh(model, router, command), endsAt: Date.now() + VTYSH_STARTUP_MS });
  sendJson(response, 202, { type: 'async', status_code: 103, operation: `/1.0/operations/${id}`, metadata: {} });
}

function runVtysh(model: RoutingModel, router: DemoRouter, argv: readonly string[]): Omit<VtyshRun, 'endsAt'> {
  let stdout = '';
  for (const [index, argument] of argv.entries()) {
    if (argument !== '-c') continue;
    const [text, status] = answer(model, router, argv[index + 1] ?? '');
    stdout += text;
    // vtysh stops at the first command that fails.
    if (status > 1) return { stdout, exitCode: 1 };
  }
  return { stdout, exitCode: 0 };
}

async function awaitRun(runs: ReadonlyMap<string, VtyshRun>, id: string, response: ServerResponse): Promise<void> {
  const run = runs.get(id);
  if (!run) return sendError(response, 404, 'Operation not found');
  await delay(Math.max(0, run.endsAt - Date.now()));
  const output = { 1: `/1.0/instances/x/logs/exec_${id}.stdout`, 2: `/1.0/instances/x/logs/exec_${id}.stderr` };
  const metadata = { status_code: 200, err: '', metadata: { return: run.exitCode, output } };
  sendJson(response, 200, { type: 'sync', status_code: 200, metadata });
}

const sendError = (response: ServerResponse, status: number, error: string): void =>
  sendJson(response, status, { type: 'error', status_code: 0, error_code: status, error, metadata: null });

function sendJson(response: ServerResponse, status: number, body: object): void {
  response.writeHead(status, { 'content-type': 'application/json' });
  response.end(JSON.stringify(body));
}
