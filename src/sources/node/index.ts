import * as z from 'zod';
import { checkAccess, identityKeys, loadHttpOptions, passwordKeys, serverTrustKeys } from '../../config/http-access.ts';
import { webUrl } from '../../config/web-url.ts';
import { requireFewLines } from '../../engine/size-limits.ts';
import { type Collector, defineSource } from '../../engine/source.ts';
import { SteadyCounter } from '../../engine/steady-counter.ts';
import { HttpClient } from '../../protocols/http/client.ts';
import { notMetricsError, requireOk } from '../../protocols/http/require-ok.ts';
import type { WebUrl } from '../../protocols/http/web-url.ts';
import { findHostPage, hostEntryKeys, readHost, withSteadyCpuTime } from '../../protocols/node-exporter/host-reader.ts';
import { readSmartDrives } from '../../protocols/node-exporter/smart/host-drives.ts';
import { type NodeFacts, nodeFacts } from './facts.ts';

const target = z
  .strictObject({
    member: z.string().min(1).describe('Name of the server in LXD or Incus.'),
    url: webUrl('http://10.0.0.11:9100').describe('URL of its node_exporter. The default path is `/metrics`.'),
    ...passwordKeys,
    ...identityKeys,
    ...serverTrustKeys,
  })
  .superRefine(checkAccess);

const nodeConfig = z
  .strictObject({
    targets: z
      .array(target)
      .min(1)
      .refine((all) => new Set(all.map(({ member }) => member)).size === all.length, 'two targets have the same member')
      .describe('The servers that run node_exporter.'),
  })
  .describe('node_exporter: CPU, memory, file systems, ZFS pools, RAID arrays and SMART data of the servers.');

interface NodeClient {
  readonly url: WebUrl;
  readonly http: HttpClient;
  readonly cpuTime: SteadyCounter;
}

const MAX_BODY_BYTES = 32 * 2 ** 20;

const hosts: Collector<NodeClient, NodeFacts> = {
  name: 'hosts',
  help: 'Values of each server for the web UI and findings. They are not exported again.',
  metrics: [],
  entryKeys: hostEntryKeys,
  async collect({ client: { cpuTime, http, url }, clock, memory, reportUnread, signal }) {
    const response = await http.request({ url, path: url.path === '/' ? '/metrics' : url.path, signal });
    requireOk(response);
    requireFewLines(response.body);
    const page = findHostPage(response.body);
    if (!page) throw notMetricsError(response.body, 'node_exporter');
    const facts = withSteadyCpuTime(readHost(page, { clock, memory, reportUnread }), cpuTime);
    return { ...facts, smartDrives: readSmartDrives(response.body, memory, clock.now(), facts.hostBootTime) };
  },
};

export const node = defineSource<typeof nodeConfig, NodeClient, NodeFacts>({
  name: nodeFacts.source,
  profile: {
    title: 'node_exporter',
    healthyTexts: { members: 'Every server is online.' },
    unreachableAlert: () => 'TargetSilent',
    dashboards: {},
  },
  configSchema: nodeConfig,
  defaults: { min_age: '15s' },
  open(config) {
    const targets = config.targets.map(({ member, url, ...access }) => {
      const http = new HttpClient({
        ...loadHttpOptions(access),
        endpoint: url.origin,
        maxBodyBytes: MAX_BODY_BYTES,
        connections: 1,
      });
      return { name: member, client: { url, http, cpuTime: new SteadyCounter() } };
    });
    return {
      targets: () => targets,
      close: async () => void (await Promise.all(targets.map(({ client }) => client.http.close()))),
    };
  },
  collectors: [hosts],
});
