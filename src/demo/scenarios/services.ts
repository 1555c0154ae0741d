import type { Scenario } from '../scenario.ts';
import { addToSet, faultScenario, setInMap } from './fault.ts';

export const serviceScenarios: readonly Scenario[] = [
  faultScenario(
    'dns-server-dies',
    'The DNS server in one of three instances crashes.',
    addToSet((state) => state.faults.deadDnsServers, 'infra/dns2'),
    'the DNS server in dns2 crashes',
    'the DNS server in dns2 runs again',
  ),
  faultScenario(
    'dns-lost',
    'All DNS servers crash.',
    addToSet((state) => state.faults.deadDnsServers, 'infra/dns1', 'infra/dns2', 'infra/dns3'),
    'no DNS server answers',
    'the DNS servers run again',
  ),
  faultScenario(
    'zone-old',
    'Zone transfers to one DNS server fail.',
    [
      ({ clock, faults }) => faults.staleZones.set('infra/dns3', clock.now()),
      ({ faults }) => faults.staleZones.delete('infra/dns3'),
    ],
    'dns3 serves outdated zones',
    'the zones of dns3 are up to date',
  ),
  faultScenario(
    'zone-expires',
    'The zones of one DNS server have expired.',
    addToSet((state) => state.faults.expiredZones, 'infra/dns1'),
    'dns1 returns SERVFAIL for its zones',
    'dns1 serves its zones again',
  ),
  faultScenario(
    'anycast-stranger',
    'An unknown server answers at the anycast address.',
    addToSet((state) => state.faults.foreignDnsServers, 'old-dns.example.net'),
    'old-dns.example.net answers at the anycast address',
    'old-dns.example.net is turned off',
  ),
  faultScenario(
    'resolver-cut-off',
    'One resolver cannot reach other DNS servers.',
    [
      ({ clock, faults }) => faults.cutOffResolvers.set('infra/dns3', clock.now()),
      ({ faults }) => faults.cutOffResolvers.delete('infra/dns3'),
    ],
    'dns3 only answers from its cache',
    'dns3 resolves again',
  ),
  faultScenario(
    'balancer-dies',
    'HAProxy in one of three instances crashes.',
    addToSet((state) => state.faults.deadBalancers, 'haproxy3'),
    'HAProxy in haproxy3 crashes',
    'HAProxy in haproxy3 runs again',
  ),
  faultScenario(
    'reload-fails',
    'A load balancer rejects its new configuration and keeps the old one.',
    setInMap((state) => state.faults.failedReloads, 'haproxy1', 1),
    'haproxy1 rejects its new configuration',
    'haproxy1 uses its new configuration',
  ),
  faultScenario(
    'renewal-fails',
    'The certificate of a site is not renewed, and expires within days.',
    setInMap((state) => state.faults.overdueCertificates, 'shop.example.net', 6),
    'the certificate of shop.example.net is not renewed',
    'the certificate of shop.example.net is renewed',
  ),
  faultScenario(
    'site-expired',
    'The load balancers serve an expired certificate.',
    setInMap((state) => state.faults.overdueCertificates, 'wiki.example.net', -1),
    'the certificate of wiki.example.net has expired',
    'the certificate of wiki.example.net is renewed',
  ),
  faultScenario(
    'web-server-dies',
    'One of the web servers behind the load balancers fails.',
    addToSet((state) => state.faults.deadWebServers, 'www2'),
    'www2 does not answer the load balancers',
    'www2 answers again',
  ),
  faultScenario(
    'web-lost',
    'The only web server of a site fails, and the load balancers return 503.',
    [
      ({ clock, faults }) => {
        faults.deadWebServers.add('blog');
        faults.backendsDownSince.set('blog', clock.now());
      },
      ({ faults }) => {
        faults.deadWebServers.delete('blog');
        faults.backendsDownSince.delete('blog');
      },
    ],
    'the blog has no server',
    'the web server of the blog runs again',
  ),
  faultScenario(
    'web-busy',
    'The web servers of a site are overloaded.',
    addToSet((state) => state.faults.busyBackends, 'www'),
    'requests to www wait in a queue',
    'requests to www no longer wait',
  ),
  faultScenario(
    'large-packets-lost',
    'The MTU of the switch is too small for the tunnels, which only a probe shows.',
    addToSet((state) => state.faults.smallMtus, 'sw01'),
    'sw01 drops large packets, and all daemons are healthy',
    'sw01 has the right MTU again',
  ),
  faultScenario(
    'no-internet',
    'A network loses its NAT, which only a probe from one of its instances shows.',
    addToSet((state) => state.faults.networksWithoutNat, 'monitoring'),
    'the network monitoring has lost its NAT, and all daemons are healthy',
    'the network monitoring has its NAT again',
  ),
];
