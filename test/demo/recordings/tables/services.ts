import type { FaultTable, RecordedFault } from '../recorded-fault.ts';

const healthyNsd = 'nsd-4.6.1/healthy.txt';

export const dnsFaults: FaultTable = {
  recorded: [
    { alerts: ['DnsServiceDown'], scenario: 'dns-lost', good: healthyNsd, bad: 'nsd-4.6.1/killed.txt' },
    { alerts: ['DnsAnswerWrong'], scenario: 'zone-expires', good: healthyNsd, bad: 'nsd-4.6.1/zone-expired.txt' },
  ],
};

export const deadWebServer: RecordedFault = {
  alerts: ['HaproxyNoServers', 'HaproxyErrors'],
  scenario: 'web-lost',
  good: 'haproxy-2.6.12/healthy.csv',
  bad: 'haproxy-2.6.12/server-dead.csv',
};

export const haproxyFaults: FaultTable = { recorded: [deadWebServer] };
