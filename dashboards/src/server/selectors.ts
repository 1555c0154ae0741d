import { ofCluster } from '../kit/query.ts';
import { job } from '../kit/shared.ts';

export const selected = `${job}, member="$member"`;

/** For series of node_exporter and recordings, which have another job or none. */
export const host = `${ofCluster}, member="$member"`;
