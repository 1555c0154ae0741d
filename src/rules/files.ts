import type { RuleFileName } from '../checks/framework/definition.ts';
import type { Recording } from '../checks/framework/template.ts';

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
    'Hardware of the servers, as reported by their BMCs. The PromQL is for the BMCs of `/probe`, which have no findings.',
    'They are scraped separately, so the rules detect lost scrapes for each member.',
  ],
  ceph: ['Ceph. The metrics `rackwatch_ceph_*` disappear if the managers do not know the current state.'],
  dns: ['DNS: responses of each server at its own address, and at the anycast address that clients use.'],
  frr: [
    'Routing: BGP with providers and inside the cluster, VRRP, BFD. rackwatch.yml has the alerts about silent routers.',
  ],
  haproxy: ["HAProxy. The alerts with PromQL also work with HAProxy's built-in exporter."],
  hosts: [
    'Metrics of node_exporter on the members, which prometheus.yml scrapes or rackwatch reads.',
    '`instance` identifies the host: only the scrape job in prometheus.yml adds the label `member`, and your own',
    'job may not.',
  ],
  insights: [
    'Alerts that combine several sources: missing routes, exhausted redundancy, and failures that the cluster would',
    'not survive. Also probes, and the certificates of services.',
  ],
  lxd: ['LXD and Incus: the cluster, its instances and storage, and the links of its hosts.'],
  nsd: ['NSD, from its control channel. dns.yml has the alerts about its responses.'],
  ovn: ['OVN: its databases, ovn-northd, gateways, chassis and ports.'],
  rackwatch: [
    'rackwatch itself, the delivery of its alerts, and sources that do not respond. Without the data of a source,',
    'no other alert about it can fire.',
  ],
  switch: [
    'The switch that connects the servers. rackwatch reads it once a minute. Metrics that start with if, dot3 or',
    'cisco are named after their MIB objects.',
  ],
  unbound: ['unbound, from its own statistics. dns.yml has the alerts about its responses.'],
};
