import { DAY_MS, HOUR_MS, MINUTE_MS, WEEK_MS } from '../engine/units.ts';

/*
 * The delays that decide when a notification is sent, in milliseconds. Each has one purpose, even if another one has the
 * same value. A delay that only one check uses stays with that check. `npm run docs` turns the comments into the table
 * of the manual, so each one starts with what the delay is, and then says why it has its value.
 */

const SECOND_MS = 1000;

export const timing = {
  finding: {
    /** Wait for a fault that ordinary work can imitate. A change reaches LXD or Incus, OVN, the routers and Ceph in this time. */
    afterChange: 30 * SECOND_MS,
    /** Time from the start of an instance until its services must answer. A guest has to boot first. */
    serviceStart: 2 * MINUTE_MS,
    /** Shortest time between two reads that count as different ones. The time of a read is only known within milliseconds. */
    nextRead: 200,
    /** Faults that begin within this time can be one event, with one start. The slowest sources notice an event this late. */
    sameEvent: 3 * MINUTE_MS,
    /** How much earlier than the absence of a server its effects may be seen. Sources are read at different times, some once a minute. */
    effectLead: 2 * MINUTE_MS,
    /** How much earlier than the last success of a probe its cause may be seen. The probe may have passed just before the fault hit it. */
    probeLead: MINUTE_MS,
  },
  incident: {
    /** How much earlier than a failing probe an incident may begin, to be named beside it. A probe needs a round and its timeouts. */
    effectLead: 90 * SECOND_MS,
  },
  instance: {
    /** A stop that may have been requested is no fault for this time. A backup or a move stops a container for a minute or two. */
    shortStop: 4 * MINUTE_MS,
    /** A start or restart that takes longer hangs. A guest's systemd waits 90 s for each service that doesn't stop. */
    maxStart: 5 * MINUTE_MS,
    /** A stop without an event that lasts this long is no restart. It is twice the time after which a restart hangs. */
    intendedStop: 10 * MINUTE_MS,
    /** An instance, port or address that has worked for this time is expected to work. Tests and CI jobs end sooner. */
    established: HOUR_MS,
    /** A shorter interruption doesn't restart that time for a port. It covers a lost round of probes, or a restart of the service. */
    maxGap: 2 * MINUTE_MS,
    /** After a longer stop, an instance, its ports and its addresses need another hour to be expected. It is longer than a backup, and shorter than a night. */
    maxPause: 6 * HOUR_MS,
  },
  outage: {
    /** An outage begins when a trigger has lasted this long. That is three scrapes, even if the first one waited for a silent target. */
    for: 25 * SECOND_MS,
    /** The same, while a probe may still turn a warning into a page. It leaves time for the next round, and saves a second message. */
    forWithProbe: 50 * SECOND_MS,
    /** A fault that has waited this long for its check counts the last scrape of that wait. It is a little less than one scrape interval. */
    minCheckDelay: 12.5 * SECOND_MS,
    /** A warning becomes critical when the reason has lasted this long. A page needs the same three scrapes as a new outage. */
    escalateFor: 25 * SECOND_MS,
    /** Faults that begin this soon after an outage are part of it. The sources need this time to notice all effects of one event. */
    groupWindow: 2 * MINUTE_MS,
    /** The same for the failure of a first server. A server is missed sooner than its effects show, so a later one is another event. */
    serverGroupWindow: MINUTE_MS,
    /** Extra time for the services of an instance that its server has just started. They come up after the instance does. */
    serviceGrace: 2 * MINUTE_MS,
    /** After a blackout, servers that are still away belong to it for this time. Servers that get power together boot at different speeds. */
    clusterBoot: 5 * MINUTE_MS,
    /** Longest wait of a check during which its alert is held back for the outage. It is the shortest delay of an alert, so no alert comes late. */
    maxHoldBack: MINUTE_MS,
    /** A new title of an outage must last this long. The sources see a repair one by one, and the closing message should keep the title. */
    titleChange: 3 * MINUTE_MS,
    /** An outage stays open this long after its last trigger. A fault that returns within a few scrapes then sends no second page. */
    keepFiringFor: 90 * SECOND_MS,
    /** The alert of an outage fires for this time after its last trigger. Even at an interval of two minutes, one scrape then has its end. */
    exposeEnded: 3 * MINUTE_MS,
    /** A server's outage ends at the latest this long after its return. Ceph, OVN and BGP take it back in this time. */
    serverRecovery: 3 * MINUTE_MS,
    /** An ended outage is remembered for this time. It outlasts the alert, also across a short restart. */
    keepResolved: 5 * MINUTE_MS,
  },
  alert: {
    /** The delay of an alert ends at least this long after the wait of a check. That leaves time for the read that confirms the fault. */
    confirmingRead: 30 * SECOND_MS,
    /** With rare reads, an alert with a shorter delay needs a second read. Otherwise, a single read would outlast its delay. */
    slowReadLimit: 2 * MINUTE_MS,
    /** An alert fires this much before its delay is over. A scrape that is a few milliseconds early must not cost a whole interval. */
    jitter: SECOND_MS,
    /** An alert stays explained this long after the reason has gone. Effects end a little later than their causes. */
    keepInhibited: 90 * SECOND_MS,
    /** An alert fires this long after its fault has ended. A fault that flaps then sends no second message, and a scrape gets the reason. */
    keepFiring: 3 * MINUTE_MS,
    /** The texts of a firing alert are renewed after this time. Each new text is a new series in Prometheus. */
    keepTexts: 10 * MINUTE_MS,
    /** The rules keep an alert for this time while rackwatch is down. A start within this time continues the alert. */
    keepWhileDown: DAY_MS,
  },
  startup: {
    /** Longest wait of outages for the first read of all targets. A target that nobody scrapes may never be read. */
    maxFirstRead: 2 * MINUTE_MS,
    /** After those reads, a new process exposes no outage for this time. It needs as long to confirm the outages that it finds. */
    confirmOutages: 25 * SECOND_MS,
    /** After a longer absence of rackwatch, unconfirmed faults start their wait again. Two distant reads don't prove that a fault has lasted. */
    maxGap: 3 * MINUTE_MS,
  },
  reboot: {
    /** Longest time for which a reboot keeps older alerts. An absent server must not hold alerts that nobody can accept. */
    max: HOUR_MS,
  },
  silence: {
    /** An accepted outage is forgotten after it has been healthy for this time. A flapping service fails again sooner. */
    endAfterHealthy: HOUR_MS,
    /** Longest planned work. A typing error in its end must not silence anything for months. */
    maxWork: WEEK_MS,
  },
} as const;
