import { defineDashboard } from './kit/dashboard.ts';
import { findingsOf } from './kit/findings.ts';
import { jobsOf, variable } from './kit/shared.ts';
import { fibres } from './switch/fibres.ts';
import { health } from './switch/health.ts';
import { parts } from './switch/parts.ts';
import { ports } from './switch/ports.ts';

export const switchDashboard = defineDashboard({
  uid: 'rackwatch-switch',
  title: 'Switch',
  next: 'network',
  description: 'Ports, bonds, neighbours and hardware of the switches.',
  variables: [jobsOf('switch_up'), variable('switch', 'Switch', 'switch_up')],
  runbooks: true,
  rows: [health, findingsOf('network', 'links and networks'), ports, fibres, parts],
});
