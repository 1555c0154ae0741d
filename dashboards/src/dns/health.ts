import { badAbove0, upOrDown, warningAbove0 } from '../kit/colors.ts';
import { stat } from '../kit/panels.ts';
import { orZero } from '../kit/query.ts';
import { perQuestion, SERVER, selected } from './selectors.ts';

const hasServers = `dns_up{${selected}}`;

export const anycast = stat({
  title: 'Anycast',
  description: 'Whether a server answers at each anycast address.',
  queries: { '{{name}}': `max by (name) (dns_up{${selected}, role="anycast"})` },
  showNames: true,
  needs: 'an anycast address in the source dns',
  mappings: upOrDown,
});

export const serversDown = stat({
  title: 'Servers down',
  details: 'Servers',
  description: 'Servers that do not answer at their own address.',
  queries: { servers: `sum(max by (${SERVER}) (dns_up{${selected}, role!="anycast"}) == bool 0)` },
  thresholds: badAbove0,
});

export const wrongResponses = stat({
  title: 'Wrong responses',
  details: 'Zones and names',
  description: 'Zones and names with a wrong response from a reachable server, counted once per server.',
  queries: {
    answers: orZero(
      `count((${perQuestion('dns_answer_correct', 'zone', 'domain')} == 0) and on(${SERVER}) (max by (${SERVER}) (dns_up{${selected}}) == 1))`,
      hasServers,
    ),
  },
  thresholds: badAbove0,
});

export const outdatedZones = stat({
  title: 'Outdated zones',
  details: 'Zones and names',
  description:
    'Zones with a lower serial on one server than on others. This is normal for a few seconds after a change.',
  queries: { zones: orZero(`count(max by (${SERVER}, zone) (dns_zone_serial_lag{${selected}}) > 0)`, hasServers) },
  thresholds: warningAbove0,
});
