import type { AnyInsight } from '../engine/insight.ts';
import { bridges } from './bridges.ts';
import { cables } from './cables.ts';
import { dns } from './dns.ts';
import { drives } from './drives.ts';
import { egressInsight } from './egress.ts';
import { healed } from './healing.ts';
import { instances } from './instances.ts';
import { joins } from './joins.ts';
import { links } from './links.ts';
import { maintenance } from './maintenance.ts';
import { memory } from './memory.ts';
import { networks, ports } from './networks.ts';
import { placement } from './placement.ts';
import { redundancy } from './redundancy.ts';
import { room } from './room.ts';
import { routes } from './routes.ts';
import { sensors } from './sensors.ts';
import { survival } from './survival.ts';
import { unreported } from './unreported.ts';
import { usage } from './usage.ts';
import { vrrp } from './vrrp.ts';

export const insights: readonly AnyInsight[] = [
  maintenance,
  healed,
  instances,
  networks,
  egressInsight,
  bridges,
  ports,
  joins,
  placement,
  drives,
  cables,
  links,
  usage,
  memory,
  room,
  sensors,
  redundancy,
  survival,
  routes,
  vrrp,
  dns,
  unreported,
];
