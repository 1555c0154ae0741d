import type { Miss } from './laws.ts';

interface Gap {
  readonly miss: Miss;
  /** Words of its entry under "Faults that rackwatch can miss" in docs/limitations.md. */
  readonly documented: string;
}

/** The faults that break a law. A fault fails its test if it is missing here, and if it no longer needs its entry. */
export const gaps: Readonly<Record<string, Gap>> = {
  'readonly-member-pools': { miss: 'unreported', documented: 'has become read-only' },
  'freeze-member-dnsmasq': { miss: 'unreported', documented: 'The dnsmasq of a bridge is dead or hangs' },
  'freeze-member-ovn-controller': { miss: 'unreported', documented: 'ovn-controller hangs' },
  'mtu-router-v-lan': { miss: 'false alarm', documented: 'or drops its large packets' },
  'unbridge-router-v-lan': { miss: 'false alarm', documented: 'A switch cuts off the rackwatch host' },
};
