import type { RuleFileName } from '../checks/definition.ts';
import type { Recording } from '../checks/template.ts';

/** A file without alerts. */
export interface RecordingFile {
  readonly name: string;
  readonly comment: readonly string[];
  readonly groups: readonly {
    readonly name: string;
    readonly comment?: readonly string[];
    readonly recordings: readonly Recording[];
  }[];
}

/** The files with alerts, and the comment at the top of each. */
export const alertFiles: Readonly<Record<RuleFileName, readonly string[]>> = {
  bmc: [
    'Hardware of the servers, as reported by their BMCs. Maintenance mutes only BmcPoweredOff. BMCs of a fleet are',
    'scraped separately, so the rules detect lost scrapes for each member.',
  ],
  ceph: [
    'Ceph. The rules use the metrics `rackwatch_ceph_*`, which disappear if the managers do not know the current',
    'state. The native metrics of the managers may keep old values in that case. Only alerts that a rebooting',
    'member explains have the label `absent` or `maintenance: expected`.',
  ],
  dns: ['DNS: responses of each server at its own address, and at the anycast address that clients use.'],
  frr: [
    'Routing: BGP with providers and inside the cluster, VRRP, BFD. A router that does not respond has no samples,',
    'so FrrRouterSilent (rackwatch.yml) fires instead of alerts about its sessions. rackwatch exposes its last',
    'values for three more minutes. Alerts that fire only if no router has an established session do not use these',
    'old values.',
  ],
  haproxy: [
    "HAProxy. The metrics have the same names as in HAProxy's built-in exporter, so the rules also work with that",
    'exporter.',
  ],
  hosts: [
    'Metrics of node_exporter on the members, which prometheus.yml scrapes or rackwatch reads.',
    '`instance` identifies the host: only the scrape job in prometheus.yml adds the label `member`, and your own',
    'job may not.',
  ],
  insights: [
    'Alerts that combine several sources: missing routes, exhausted redundancy, and failures that the cluster would',
    'not survive. Also probes, and the certificates of services.',
  ],
  lxd: [
    'LXD and Incus: the cluster, its instances and storage, and the links of its hosts. The inhibition rules in',
    'alertmanager.yml use two labels. `absent` names the member whose absence explains the alert. `maintenance:',
    'expected` without `absent` means that the absence of any member explains the alert. Together with `absent`, it',
    "means that the absence of the alert's own `member` explains it too. rackwatch_absence_info names the member at",
    'the other end of a link, and the member that runs a server. If it has no current value, alerts use the value',
    'of the last hour, because a rebooting member reports none. The inhibition rules of release 0.1.0 use `scope:',
    'member`, so the alerts still have this label.',
  ],
  nsd: ['NSD, from its control channel. dns.yml has the alerts about its responses.'],
  ovn: ['OVN: its databases, ovn-northd, gateways, chassis and ports.'],
  rackwatch: [
    'rackwatch itself, the delivery of its alerts, and sources that do not respond. Without the data of a source,',
    'no other alert about it can fire. Expressions use the maximum of all replicas of rackwatch, so that two',
    'replicas send one alert. last_over_time() uses the newest sample, so that a lost scrape neither ends nor',
    'delays an alert (see README.md).',
  ],
  switch: [
    'The switch that connects the servers. rackwatch reads it once a minute. Metrics that start with if, dot3 or',
    'cisco are named after their MIB objects.',
  ],
  unbound: ['unbound, from its own statistics. dns.yml has the alerts about its responses.'],
};
