import type { FaultTable, RecordedFault } from '../recorded-fault.ts';

const fault = (scenario: string, bad: string, alerts: readonly string[], good = 'healthy.prom'): RecordedFault => ({
  alerts,
  scenario,
  good: `ceph-16.2.15/${good}`,
  bad: `ceph-16.2.15/${bad}`,
});

/** Faults for which the whole page of the manager is compared. */
export const pageFaults: readonly RecordedFault[] = [
  fault('osd-fails', 'osd-down.prom', ['CephOsdDown']),
  fault('copies-lost', 'pgs-inactive.prom', ['CephPgsInactive', 'RedundancyBelowMinimum']),
  fault('filesystem-down', 'mds-stopped.prom', ['CephFilesystemDown', 'CephHealthError', 'RedundancyBelowMinimum']),
  fault('scrub-errors', 'inconsistent.prom', ['CephHealthError', 'CephPgsInconsistent']),
  fault('osd-full', 'osd-full.prom', ['CephOsdFull', 'CephWritesRefused']),
  fault('clients-paused', 'paused.prom', ['CephPaused']),
];

/** A real cluster only loses objects together with an OSD. */
export const unfoundObjects = fault('objects-unfound', 'unfound.prom', ['CephObjectsUnfound'], 'osd-down.prom');
export const deadMonitor = fault('member-dies', 'monitor-down.prom', ['CephMonitorDown']);
export const lostQuorum = fault('quorum-lost', 'quorum-lost.json', ['CephQuorumLost'], 'quorum.json');

export const cephFaults: FaultTable = {
  recorded: [...pageFaults, unfoundObjects, deadMonitor, lostQuorum],
  unrecorded: {
    CephWritesStalled: 'the demo does not play it; test/explore/ceph/stall.test.ts causes it in a real cluster',
  },
};
