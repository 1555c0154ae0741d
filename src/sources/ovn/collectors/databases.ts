import { type Memory, remember } from '../../../engine/memory.ts';
import { counter, type Emit, emitKnown, emitValues, gauge, info } from '../../../engine/metric.ts';
import type { Database, ServerView } from '../../../protocols/ovsdb/database.ts';
import type { TableSpecs } from '../../../protocols/ovsdb/tables.ts';
import type { CertificateFacts } from '../../../protocols/tls/certificate-facts.ts';
import { shortFingerprint } from '../../../protocols/tls/fingerprint.ts';
import { type DatabaseName, type OvnCollector, RELAY } from '../client.ts';
import type { DatabaseServerFacts } from '../facts.ts';

const serverLabels = ['db', 'server'] as const;

const serverGauge = (name: string, help: string) => gauge(name, { help, labels: serverLabels });
const databaseGauge = (name: string, help: string) => gauge(name, { help, labels: ['db'] });
const databaseCounter = (name: string, help: string) => counter(name, { help, labels: ['db'] });

const up = serverGauge('ovn_db_up', '1 if the database server answered a request in this scrape.');
const connected = serverGauge(
  'ovn_db_connected',
  '1 if the server reports contact with the majority of its cluster, 0 if not.',
);
const leader = serverGauge('ovn_db_leader', '1 if the server reports that it is the leader of its cluster, 0 if not.');
const logIndex = serverGauge('ovn_db_index', 'Index of the newest log entry that the server has applied.');
const serverInfo = info('ovn_db_info', {
  help: 'Cluster id, model and schema version of the database server.',
  labels: ['db', 'server', 'cid', 'model', 'schema_version'],
});
const certificateExpiry = gauge('ovn_certificate_expiry_timestamp_seconds', {
  help: 'Expiry of the TLS certificate of a database server, in seconds since the epoch.',
  labels: ['kind', 'name', 'fingerprint'],
});
const renewalDue = gauge('ovn_certificate_renewal_due_timestamp_seconds', {
  help: 'Time by which MicroOVN renews the certificate of a database server, in seconds since the epoch.',
  labels: ['kind', 'name', 'fingerprint'],
});
const serverCount = databaseGauge('ovn_db_servers', 'Configured servers of the database, excluding relays.');
const serversConnected = databaseGauge(
  'ovn_db_servers_connected',
  'Servers of the database that answer and are in contact with the majority.',
);
const loading = databaseGauge('ovn_db_loading', '1 while rackwatch reads the database for the first time.');
const upstream = serverGauge('ovn_db_feeding', '1 if rackwatch reads the database from this server, 0 if not.');
/** The keys are properties of `Database`. */
const databaseCounters = {
  serverSwitches: databaseCounter(
    'ovn_db_feed_moves_total',
    'Times that rackwatch switched to another database server.',
  ),
  fullReads: databaseCounter(
    'ovn_db_full_reads_total',
    'Full reads of the database: the first one, and whenever rackwatch cannot resume from its last transaction.',
  ),
  strayResponses: databaseCounter(
    'ovn_db_stray_answers_total',
    'Responses that arrived after their request had timed out.',
  ),
} as const;

export const databases: OvnCollector = {
  name: 'databases',
  provesReachable: false,
  help: 'Database servers: availability, connection to the cluster, leader and log index.',
  metrics: [
    ...[up, connected, leader, logIndex, serverInfo, certificateExpiry, serverCount, serversConnected],
    ...[renewalDue, loading, upstream, ...Object.values(databaseCounters)],
  ],
  async collect({ client, emit, log, memory, signal }) {
    const collectDatabase = (db: DatabaseName, database: Database<TableSpecs>, views: readonly ServerView[]) => {
      for (const view of views) {
        const { failure, server } = view;
        if (failure) log.debug({ db, server, code: failure.code, reason: failure.message }, 'a server does not answer');
        emitServer(emit, db, view);
      }
      const relays = new Set(views.filter((view) => isRelay(memory, db, view)));
      const clusterServers = views.filter((view) => !relays.has(view));
      emit(serverCount, { db }, clusterServers.length);
      emit(serversConnected, { db }, clusterServers.filter(({ answer }) => answer?.state.connected).length);
      emit(loading, { db }, client.isLoading(db) ? 1 : 0);
      emitValues(emit, databaseCounters, { db }, database);
      return { db, servers: views.map((view) => toFacts(view, relays.has(view))) };
    };
    // Waits for both databases first, so that the order of the samples does not depend on which answers first.
    const views = await Promise.all(client.databases.map(([, database]) => database.queryServers(signal)));
    const certificates = views.flat().flatMap(certificateOf);
    for (const { expiresAt, renewalDueAt, ...labels } of certificates) {
      emit(certificateExpiry, labels, expiresAt);
      emitKnown(emit, renewalDue, labels, renewalDueAt);
    }
    return {
      certificates,
      databases: client.databases.map(([db, database], index) => collectDatabase(db, database, views[index] ?? [])),
    };
  },
};

/** A daily job of MicroOVN renews certificates that have less than 10 days left. */
const MICROOVN_MIN_VALIDITY_SECONDS = 8.5 * 86_400;

function certificateOf({ certificate, server }: ServerView): readonly CertificateFacts[] {
  if (!certificate) return [];
  const { expiresAt, organization } = certificate;
  const renewal = organization === 'MicroOVN' && { renewalDueAt: expiresAt - MICROOVN_MIN_VALIDITY_SECONDS };
  return [{ kind: 'ovn', name: server, fingerprint: shortFingerprint(certificate), expiresAt, ...renewal }];
}

function emitServer(emit: Emit, db: DatabaseName, view: ServerView): void {
  const { answer, schemaVersion = '', server } = view;
  const labels = { db, server };
  emit(up, labels, answer ? 1 : 0);
  emit(upstream, labels, view.feeding ? 1 : 0);
  if (!answer) return;
  const { cid = '', model } = answer.state;
  emit(connected, labels, answer.state.connected ? 1 : 0);
  if (model !== RELAY) emit(leader, labels, answer.state.leader ? 1 : 0);
  emitKnown(emit, logIndex, labels, answer.index);
  emit(serverInfo, { ...labels, cid, model, schema_version: schemaVersion }, 1);
}

function toFacts({ answer, failure, server }: ServerView, isKnownRelay: boolean): DatabaseServerFacts {
  if (!answer)
    return {
      server,
      up: false,
      ...(failure?.code === 'timeout' && { hasTimedOut: true }),
      ...(isKnownRelay && { model: RELAY }),
    };
  const { cid, connected, leader, model, sid } = answer.state;
  const facts = { server, up: true, connected, model, index: answer.index };
  return model === RELAY ? facts : { ...facts, leader, id: sid?.slice(0, 4), clusterId: cid };
}

/** An unreachable server cannot report its model, so its last one counts. */
function isRelay(memory: Memory, db: DatabaseName, { answer, server }: ServerView): boolean {
  const id = `${db} ${server}`;
  if (answer) remember(memory, RELAY, id, answer.state.model === RELAY ? '' : undefined);
  return memory.get(RELAY).has(id);
}
