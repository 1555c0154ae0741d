import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { json } from 'node:stream/consumers';
import { delay } from '../engine/clock.ts';
import { type DemoInstance, instances } from './rack.ts';
import type { RackState } from './state.ts';

export interface ProgramResult {
  readonly exitCode: number;
  readonly stdout?: string;
  readonly stderr?: string;
  readonly takesMs?: number;
}

interface Run extends ProgramResult {
  readonly endsAt: number;
  readonly isRecorded: boolean;
}

interface Guests {
  readonly state: RackState;
  run(instance: DemoInstance, argv: readonly string[]): ProgramResult;
}

/** Simulates the LXD endpoints that rackwatch uses to run a program in an instance. */
export function createExecApi(guests: Guests): Server {
  const runs = new Map<string, Run>();
  return createServer((request, response) => {
    handle(guests, runs, request, response).catch(() => response.destroy());
  });
}

async function handle(
  guests: Guests,
  runs: Map<string, Run>,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const { pathname, searchParams } = new URL(request.url ?? '/', 'http://lxd');
  const [, , kind, name = '', action] = pathname.split('/');
  if (kind === 'instances' && action !== 'logs') {
    const instance = instances.find(({ key }) => key === `${searchParams.get('project')}/${name}`);
    if (!instance) return sendError(response, 404, 'Instance not found');
    if (action === 'exec') return startRun(guests, runs, instance, request, response);
    return sendJson(response, 200, {
      type: 'sync',
      status_code: 200,
      metadata: { status: statusOf(guests, instance) },
    });
  }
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
  response.end(pathname.endsWith('.stdout') ? run.stdout : run.stderr);
}

function statusOf({ state }: Guests, instance: DemoInstance): string {
  if (state.isSilent(instance)) return 'Error';
  return state.isRunning(instance) ? 'Running' : 'Stopped';
}

let runCount = 0;

async function startRun(
  guests: Guests,
  runs: Map<string, Run>,
  instance: DemoInstance,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const body = (await json(request)) as { command: readonly string[]; 'record-output': boolean };
  // LXD forwards the request to the member of the instance, and waits for it.
  if (guests.state.isSilent(instance)) return;
  if (!guests.state.isRunning(instance)) return sendError(response, 400, 'Instance is not running');
  const id = String(++runCount);
  const result = guests.run(instance, body.command);
  runs.set(id, { ...result, endsAt: Date.now() + (result.takesMs ?? 0), isRecorded: body['record-output'] });
  sendJson(response, 202, { type: 'async', status_code: 103, operation: `/1.0/operations/${id}`, metadata: {} });
}

async function awaitRun(runs: Map<string, Run>, id: string, response: ServerResponse): Promise<void> {
  const run = runs.get(id);
  if (!run) return sendError(response, 404, 'Operation not found');
  if (run.takesMs) await delay(Math.max(0, run.endsAt - Date.now()));
  if (!run.isRecorded) runs.delete(id);
  const output = { 1: `/1.0/instances/x/logs/exec_${id}.stdout`, 2: `/1.0/instances/x/logs/exec_${id}.stderr` };
  const metadata = { status_code: 200, err: '', metadata: { return: run.exitCode, ...(run.isRecorded && { output }) } };
  sendJson(response, 200, { type: 'sync', status_code: 200, metadata });
}

const sendError = (response: ServerResponse, status: number, error: string): void =>
  sendJson(response, status, { type: 'error', status_code: 0, error_code: status, error, metadata: null });

function sendJson(response: ServerResponse, status: number, body: object): void {
  response.writeHead(status, { 'content-type': 'application/json' });
  response.end(JSON.stringify(body));
}
