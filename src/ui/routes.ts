import type { View } from './context.ts';
import { disks } from './pages/disks.tsx';
import { fault } from './pages/fault.tsx';
import { history } from './pages/history.tsx';
import { instance, instances } from './pages/instances.tsx';
import { monitoring } from './pages/monitoring.tsx';
import { network, networkSwitch, networks, router } from './pages/network.tsx';
import { overview } from './pages/overview.tsx';
import { probes } from './pages/probes.tsx';
import { rack } from './pages/rack.tsx';
import { room } from './pages/room.tsx';
import { search } from './pages/search.tsx';
import { server, servers } from './pages/servers.tsx';
import { services } from './pages/services.tsx';
import { cephPool, osd, pool, storage } from './pages/storage.tsx';
import { week } from './pages/week.tsx';

export const views = {
  '/': (page) => (page.query.has('part') || page.query.has('without') ? rack : overview)(page),
  '/faults/:alert': fault,
  '/rack': rack,
  '/probes': probes,
  '/servers': servers,
  '/servers/:name': server,
  '/instances': instances,
  '/instances/:project/:name': instance,
  '/room': room,
  '/storage': storage,
  '/disks': disks,
  '/pools/:name': pool,
  '/ceph-pools/:name': cephPool,
  '/osds/:name': osd,
  '/network': networks,
  '/networks/:project/:name': network,
  '/routers/:name': router,
  '/switches/:name': networkSwitch,
  '/services': services,
  '/history': history,
  '/week': week,
  '/monitoring': monitoring,
  '/search': search,
} satisfies Record<string, View>;

/** The pages that show whether servers can be rebooted. */
export const showsReboots = (route: string): boolean => ['/', '/rack', '/servers', '/servers/:name'].includes(route);
