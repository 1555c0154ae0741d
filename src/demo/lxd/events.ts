import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import type { RackFaults } from '../faults.ts';
import type { Placement } from '../placements.ts';
import { instances } from '../rack.ts';
import { goSilent } from '../server.ts';
import type { RackState } from '../state.ts';
import { maintenanceOperations } from './activity.ts';
import { eventsOfChange } from './instance-events.ts';
import { formatTime, toJson, urlOf } from './request.ts';
import { snapshotTimes } from './volumes.ts';
import { acceptWebSocket } from './websocket.ts';

type MemberOperation = ReturnType<typeof maintenanceOperations>[number];

interface Client {
  /** Member to which the client is connected. */
  readonly member: string;
  readonly socket: Duplex;
  readonly send: (text: string) => void;
}

const POLL_INTERVAL_MS = 250;

/** The lifecycle event that LXD sends when an operation ends, by the description of the operation. */
const actionsByOperation: Readonly<Record<string, string>> = {
  'Evacuating cluster member': 'cluster-member-evacuated',
  'Healing cluster': 'cluster-member-healed',
  'Restoring cluster member': 'cluster-member-restored',
};

/**
 * When one of these faults changes, the demo sends `config-updated`, so that rackwatch refreshes its data at once.
 * In a real cluster, these faults develop slowly or are accompanied by an event.
 */
const serverFaults = [
  'clockOffsets',
  'deletedPeers',
  'expiringCertificates',
  'failedNetworks',
  'failedPools',
  'hostMemoryRatios',
  'imageAges',
  'instanceLimits',
  'localPoolRatios',
  'oldKernels',
] as const satisfies (keyof RackFaults)[];
/** When one of these faults changes, the demo sends `instance-updated`. */
const instanceFaults = ['failedSnapshots', 'fullDisks', 'silentAgents'] as const satisfies (keyof RackFaults)[];

/**
 * `GET /1.0/events`: sends the events of the whole cluster to the clients of all members. The simulated state is a
 * function of time, so this class polls it and derives events from the changes.
 */
export class EventServer {
  readonly #state: RackState;
  readonly #clients = new Set<Client>();
  #timer: NodeJS.Timeout | undefined;
  #operations = new Map<string, MemberOperation>();
  #placements: readonly Placement[] = [];
  #serverFaultsJson = '';
  #faultyInstances: readonly string[] = [];
  #newestSnapshotAt = 0;
  #failedStarts: readonly string[] = [];

  constructor(state: RackState) {
    this.#state = state;
  }

  /** Accepts a client that has connected to the member. */
  accept(member: string, request: IncomingMessage, socket: Duplex): void {
    if (this.#clients.size === 0) {
      // Records the current state before the client is added, so that it receives no events for earlier changes.
      this.#poll();
      this.#timer = setInterval(() => this.#poll(), POLL_INTERVAL_MS).unref();
    }
    const client = { member, socket, send: acceptWebSocket(request, socket) };
    this.#clients.add(client);
    socket.on('error', () => socket.destroy());
    socket.once('close', () => this.#remove(client));
  }

  #remove(client: Client): void {
    this.#clients.delete(client);
    if (this.#clients.size === 0) clearInterval(this.#timer);
  }

  /** Sends events for all changes since the last call. */
  #poll(): void {
    for (const client of this.#clients) {
      const isSilent = () => !this.#state.isReachable(client.member);
      if (!isSilent()) continue;
      this.#remove(client);
      goSilent(client.socket, isSilent);
    }
    const operations = new Map(
      maintenanceOperations(this.#state).map((operation) => [operation.operation.id, operation]),
    );
    for (const [id, operation] of operations) if (!this.#operations.has(id)) this.#sendStart(operation);
    this.#pollInstances();
    this.#pollFaults();
    this.#pollStartErrors();
    this.#pollSnapshots();
    for (const [id, operation] of this.#operations) if (!operations.has(id)) this.#sendEnd(operation);
    this.#operations = operations;
  }

  #pollInstances(): void {
    const placements = instances.map((instance) => this.#state.placementOf(instance));
    for (const [index, instance] of instances.entries()) {
      const [before, after] = [this.#placements[index], placements[index]];
      if (!before || !after || before === after) continue;
      for (const { location, metadata, type } of eventsOfChange(instance, before, after, this.#state))
        this.#send(type, metadata, location, instance.project);
    }
    this.#placements = placements;
  }

  #pollFaults(): void {
    const json = JSON.stringify(serverFaults.map((name) => [...this.#state.faults[name]]));
    if (json !== this.#serverFaultsJson) this.#sendLifecycle('config-updated', '/1.0', '', 'default');
    this.#serverFaultsJson = json;
    const faultyInstances = instanceFaults.flatMap((name) => [...this.#state.faults[name].keys()]);
    if (faultyInstances.join() === this.#faultyInstances.join()) return;
    for (const key of new Set([...faultyInstances, ...this.#faultyInstances])) {
      const [project = '', name = ''] = key.split('/');
      this.#sendLifecycle('instance-updated', urlOf('instances', name, project), '', project);
    }
    this.#faultyInstances = faultyInstances;
  }

  #pollStartErrors(): void {
    const { startErrors } = this.#state.faults;
    for (const instance of instances.filter(({ key }) => startErrors.has(key) && !this.#failedStarts.includes(key))) {
      const { key, name, project, uuid } = instance;
      const { location } = this.#state.placementOf(instance);
      const operation = { id: uuid, class: 'task', description: 'Starting instance', location };
      const result = { status: 'Failure', status_code: 400, err: startErrors.get(key) };
      const resources = { instances: [urlOf('instances', name, project)] };
      this.#send('operation', { ...operation, ...result, resources }, location, project);
    }
    this.#failedStarts = [...startErrors.keys()];
  }

  /** All scheduled snapshots are created at the same time, so one timestamp is enough to detect new ones. */
  #pollSnapshots(): void {
    const [, newestAt] = snapshotTimes('', this.#state);
    if (newestAt === this.#newestSnapshotAt) return;
    this.#newestSnapshotAt = newestAt;
    for (const { name, project } of instances.filter((instance) => instance.project === 'db'))
      this.#sendLifecycle(
        'instance-snapshot-created',
        urlOf('instances', `${name}/snapshots/snap1`, project),
        '',
        project,
      );
  }

  #sendStart({ operation }: MemberOperation): void {
    this.#send('operation', { ...operation, status: 'Pending', status_code: 105 }, operation.location);
    this.#send('operation', operation, operation.location);
  }

  #sendEnd({ member, operation }: MemberOperation): void {
    const { description, location } = operation;
    this.#send('operation', { ...operation, status: 'Success', status_code: 200 }, location);
    const action = actionsByOperation[description];
    if (action) this.#sendLifecycle(action, `/1.0/cluster/members/${member}`, location, 'default');
  }

  #sendLifecycle(action: string, source: string, location: string, project: string): void {
    this.#send('lifecycle', { action, source }, location, project);
  }

  #send(type: string, metadata: object, location: string, project?: string): void {
    const timestamp = formatTime(this.#state.clock.now());
    const text = toJson({ type, timestamp, metadata, location, ...(project ? { project } : {}) });
    for (const { send } of this.#clients) send(text);
  }
}
