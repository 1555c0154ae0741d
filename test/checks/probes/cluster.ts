import type { ProbeResult } from '../../../src/sources/probes/facts.ts';
import { guest, network } from '../../verdict/guests.ts';
import { lxd } from '../../verdict/small-cluster.ts';

export const [PUBLIC, INNER] = ['203.0.113.20', '10.94.0.2'];
export const web = guest('web', INNER);

export const forward = (listen_port: string, target_port = '', listen_address = PUBLIC, more = {}) => ({
  listen_address,
  ports: [{ protocol: 'tcp', listen_port, target_port, target_address: INNER, ...more }],
});

export interface Setup {
  readonly instances?: readonly object[];
  readonly forwards?: readonly object[];
  readonly results?: readonly Partial<ProbeResult>[];
  readonly selection?: object;
  readonly facts?: object;
  readonly statuses?: Readonly<Record<string, string>>;
}

const passed = {
  ...{
    name: `${PUBLIC}:80`,
    protocol: 'http',
    host: PUBLIC,
    address: PUBLIC,
    port: 80,
    owner: `listener.default.n.${PUBLIC}`,
  },
  ...{ seconds: {}, hasAnswered: true, lossesAtMs: [] },
};

/** By default, one forward leads to p/web on the member a, and its probe passes. */
export const cluster = ({
  facts,
  forwards = [forward('80')],
  instances = [web],
  results = [{}],
  selection,
  statuses,
}: Setup = {}) => ({
  ...lxd({ instances, networks: [network({ forwards })], ...facts }, statuses),
  probes: [
    {
      target: results.some((result) => 'owner' in result && !result.owner) ? 'configured' : 'derived',
      facts: {
        results: results.map((result) => ({ ...passed, ...result })),
        selection: { derived: true, exclude_projects: [], exclude_targets: [], ...selection },
      },
    },
  ],
});
