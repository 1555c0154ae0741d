import type { ServerSummary } from '../../verdict/incidents/servers.ts';

/** An entry of `servers` in the body of `/api/verdict`. `ServerSummary` describes the fields. */
export interface ServerResponse {
  readonly name: string;
  readonly status: string;
  readonly answers: boolean;
  readonly reason?: string | undefined;
  readonly state: 'broken' | 'degraded' | 'unknown' | 'ok';
  readonly isMaintenance: boolean;
  readonly instances?:
    | { readonly running: number; readonly total: number; readonly affected?: number | undefined }
    | undefined;
}

export const toServerResponse = ({
  answers,
  instances,
  isMaintenance,
  name,
  reason,
  state,
  status,
}: ServerSummary): ServerResponse => ({
  name,
  status,
  answers,
  reason,
  state,
  isMaintenance,
  instances,
});
