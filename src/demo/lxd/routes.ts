import { listOperations, listWarnings } from './activity.ts';
import { listCertificates } from './certificates.ts';
import { listImages } from './images.ts';
import { listFiles, listInstances, showInstance } from './instances.ts';
import { listForwards, listLoadBalancers, listNetworks, listPeers, showNetwork, showNetworkState } from './networks.ts';
import { listProjects, showProjectState } from './projects.ts';
import { ApiError, type ApiRequest } from './request.ts';
import { showResources } from './resources.ts';
import { listClusterMembers, showCluster, showClusterMemberState, showServer } from './server-info.ts';
import { listStoragePools, showStoragePool, showStoragePoolResources } from './storage.ts';
import { listBuckets, listVolumes } from './volumes.ts';

type Handler = (request: ApiRequest) => unknown;

/** `*` matches one path segment, which is passed to the handler in `path`. */
const routes: Readonly<Record<string, Handler>> = {
  '/': () => ['/1.0'],
  '/1.0': showServer,
  '/1.0/certificates': listCertificates,
  '/1.0/cluster': showCluster,
  '/1.0/cluster/members': listClusterMembers,
  '/1.0/cluster/members/*/state': showClusterMemberState,
  '/1.0/images': listImages,
  '/1.0/instances': listInstances,
  '/1.0/instances/*': showInstance,
  '/1.0/instances/*/files': listFiles,
  '/1.0/networks': listNetworks,
  '/1.0/networks/*': showNetwork,
  '/1.0/networks/*/forwards': listForwards,
  '/1.0/networks/*/load-balancers': listLoadBalancers,
  '/1.0/networks/*/peers': listPeers,
  '/1.0/networks/*/state': showNetworkState,
  '/1.0/operations': listOperations,
  '/1.0/projects': listProjects,
  '/1.0/projects/*/state': showProjectState,
  '/1.0/resources': showResources,
  '/1.0/storage-pools': listStoragePools,
  '/1.0/storage-pools/*': showStoragePool,
  '/1.0/storage-pools/*/buckets': listBuckets,
  '/1.0/storage-pools/*/resources': showStoragePoolResources,
  '/1.0/storage-pools/*/volumes/custom': listVolumes,
  '/1.0/warnings': listWarnings,
};

/** Exported for the test that compares each route with a recorded response. */
export const routePatterns: readonly string[] = Object.keys(routes);

/** Calls the handler of the route and returns the `metadata` field of the response. @throws ApiError */
export function routeRequest(pathname: string, request: Omit<ApiRequest, 'path'>): unknown {
  const segments = pathname.split('/');
  // Only the third or fourth segment can be a name.
  for (const nameIndex of [undefined, 3, 4]) {
    const handler = routes[segments.map((segment, index) => (index === nameIndex ? '*' : segment)).join('/')];
    if (handler) return handler({ ...request, path: nameIndex ? [decodeURIComponent(segments[nameIndex] ?? '')] : [] });
  }
  throw new ApiError(404, 'not found');
}

/** `GET /1.0/cluster/members/NAME/state` is answered by that member, like a request with `target=`. */
export const memberInPath = (pathname: string): string | undefined =>
  /^\/1\.0\/cluster\/members\/([^/]+)\/state$/.exec(pathname)?.[1];
