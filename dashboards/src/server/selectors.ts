import { ofCluster } from '../kit/query.ts';
import { job } from '../kit/shared.ts';

export const ofMember = 'member="$member"';

export const selected = `${job}, ${ofMember}`;

/** For series of node_exporter, which have another job. */
export const host = `${ofCluster}, ${ofMember}`;
