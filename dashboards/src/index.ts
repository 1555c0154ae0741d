import { cluster } from './cluster.ts';
import { dns } from './dns.ts';
import { fleet } from './fleet.ts';
import { haproxy } from './haproxy.ts';
import { hardware } from './hardware.ts';
import { instance } from './instance.ts';
import { instances } from './instances.ts';
import { maintenance } from './maintenance.ts';
import { network } from './network.ts';
import { overview } from './overview.ts';
import { probes } from './probes.ts';
import { routing } from './routing.ts';
import { self } from './self.ts';
import { server } from './server.ts';
import { storage } from './storage.ts';
import { switchDashboard } from './switch.ts';

/** By the name in their UID. */
export const dashboards = {
  cluster,
  dns,
  fleet,
  haproxy,
  hardware,
  instance,
  instances,
  maintenance,
  network,
  overview,
  probes,
  routing,
  self,
  server,
  storage,
  switch: switchDashboard,
};
