import type { FaultTable } from '../recorded-fault.ts';

const noAnswer = 'rests on the absence of an answer, not on a field';
const aboutMonitoring = 'is about the monitoring itself';

export const rackwatchFaults: FaultTable = {
  recorded: [],
  unrecorded: {
    ProbeFailing: 'no daemon reports it; test/system/probes/outages.test.ts causes it in a real cluster',
    HostDiskReadOnly: 'test/labs/hosts/node-exporter.test.ts causes it with the real node_exporter',
    ServedCertificateInvalid: 'rests on the date in a certificate',
    RackwatchDown: aboutMonitoring,
    RackwatchRulesOutdated: aboutMonitoring,
    AlertmanagerNotificationsFailing: aboutMonitoring,
    AllSourcesSilent: noAnswer,
    ClusterCertificateChanged: 'TLS fails before any answer; test/system/cli/second-day.test.ts uses a real LXD',
    ClusterSilent: noAnswer,
    CephSilent: noAnswer,
    OvnSilent: noAnswer,
    FrrAllRoutersSilent: noAnswer,
    SwitchDown: noAnswer,
  },
};
