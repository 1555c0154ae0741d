import * as z from 'zod';

export const layerNames = ['ceph', 'ovn', 'bgp', 'linstor', 'external_storage'] as const;
export type LayerName = (typeof layerNames)[number];

/** The key `not_monitored:` of the configuration. */
export const notMonitoredConfig = z
  .array(z.enum(layerNames))
  .default([])
  .describe(
    'Layers that the cluster uses and that rackwatch is not meant to read: `[ceph, bgp]`. Otherwise the web UI names a layer without a source, and `preflight` answers `unknown`. `external_storage` stands for all other shared storage pools.',
  );
