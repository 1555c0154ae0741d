import * as z from 'zod';
import type { Api } from './api.ts';
import { NotYet } from './attempts.ts';
import type { Evacuation } from './steps.ts';

const serverSchema = z.object({
  environment: z.object({
    certificate_fingerprint: z.string(),
    server_clustered: z.boolean(),
    server: z.string().default('lxd'),
    server_name: z.string().optional(),
    addresses: z.array(z.string()).nullish(),
    os_name: z.string().optional(),
  }),
});
const memberSchema = z.object({ server_name: z.string(), url: z.string(), status: z.string() });
const stateSchema = z.object({ sysinfo: z.object({ uptime: z.number().positive() }) });
const configSchema = z.record(z.string(), z.string());
const instanceSchema = z.object({
  name: z.string(),
  project: z.string(),
  location: z.string(),
  status: z.string(),
  ephemeral: z.boolean().optional(),
  config: configSchema.nullish(),
  expanded_config: configSchema.nullish(),
  expanded_devices: z.record(z.string(), configSchema).nullish(),
});
const profilesSchema = z.array(z.object({ name: z.string(), config: configSchema.nullish() }));
const operationsSchema = z.object({ running: z.array(z.object({ description: z.string() })).nullish() });

export type Instance = z.infer<typeof instanceSchema>;

export const nameOf = ({ name, project }: Instance): string => `${project}/${name}`;

export const pathOf = ({ name, project }: Instance, part = ''): string =>
  `/1.0/instances/${encodeURIComponent(name)}${part}?project=${encodeURIComponent(project)}`;

/** The member to which a restore moves the instance. The server sets it before a move, which can still fail. */
export const originOf = ({ config }: Instance): string | undefined => config?.['volatile.evacuate.origin'];

/** The instances of a member that does not answer have the status `Error`. */
export const isUp = ({ status }: Instance): boolean => status !== 'Stopped' && status !== 'Error';

export const readServer = (api: Api, member?: string) =>
  api.get(member ? `/1.0?target=${member}` : '/1.0', serverSchema);

/** In seconds. */
export const readUptime = async (get: Api['get'], member: string): Promise<number> =>
  (await get(`/1.0/cluster/members/${member}/state`, stateSchema)).sysinfo.uptime;

export const listMembers = (api: Api) => api.get('/1.0/cluster/members?recursion=1', z.array(memberSchema));

export const listProfiles = (api: Api) => api.get('/1.0/profiles?project=default&recursion=1', profilesSchema);

/** In lower case. */
export const readStatus = async (api: Api, member: string): Promise<string> =>
  (await listMembers(api)).find(({ server_name: name }) => name === member)?.status.toLowerCase() ?? 'removed';

export const listInstances = (api: Api) =>
  api.get('/1.0/instances?recursion=1&all-projects=true', z.array(instanceSchema));

/** @throws NotYet if the member has not answered, so that its instances are listed without a configuration */
export async function listRunningOn(api: Api, member: string): Promise<readonly Instance[]> {
  const instances = (await listInstances(api)).filter(({ location }) => location === member);
  if (instances.some(({ config, status }) => status === 'Error' && !config))
    throw new NotYet(`${member} does not report its instances`);
  return instances.filter(isUp);
}

/** Without `mode`, the `cluster.evacuate` of each instance applies. `force` would skip the quorum check of LXD 6.9. */
export const changeMember = (api: Api, member: string, action: 'evacuate' | 'restore', limitMs: number) =>
  api.operate('POST', `/1.0/cluster/members/${member}/state`, { action }, limitMs);

/** Most releases report the final status while the operation still runs. @throws NotYet until it has ended */
export async function readSettledStatus(api: Api, member: string): Promise<string> {
  const { running } = await api.get('/1.0/operations?recursion=1', operationsSchema);
  const busy = running?.find(({ description }) => /^(Evacuating|Restoring) cluster member/.test(description));
  if (busy) throw new NotYet(`the operation "${busy.description}" is running`);
  const status = await readStatus(api, member);
  if (status === 'offline') throw new NotYet(`${member} is offline`);
  return status;
}

/** The status is no proof, because LXD 6.9 leaves a member evacuated after a failed evacuation. */
export async function readEvacuation(api: Api, member: string): Promise<Evacuation> {
  const status = await readSettledStatus(api, member);
  if (status === 'online') return 'online';
  const remaining = (await listInstances(api)).filter(({ location }) => location === member);
  const isDone = (instance: Instance) => instance.status === 'Stopped' && originOf(instance) !== member;
  return status === 'evacuated' && remaining.every(isDone) ? 'complete' : 'partial';
}
