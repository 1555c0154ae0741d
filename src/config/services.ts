import { isIPv4 } from 'node:net';
import * as z from 'zod';
import { bracketIPv6 } from '../engine/brackets.ts';
import { SourceError } from '../engine/errors.ts';
import type { Memory } from '../engine/memory.ts';
import { gauge } from '../engine/metric.ts';
import type { Collector, DiscoveredAddress, OpenSource, TargetSpec } from '../engine/source.ts';
import type { ControlAddress, ControlChannel } from '../protocols/control/channel.ts';
import { ControlProgram } from '../protocols/control/program.ts';
import { ControlSocket } from '../protocols/control/socket.ts';
import type { LxdCluster } from '../protocols/lxd/cluster.ts';
import { LxdExec } from '../protocols/lxd/exec.ts';
import { type FoundInstance, InstanceFinder } from '../protocols/lxd/instance-finder.ts';
import { readText } from '../protocols/text-file.ts';
import { readIdentity } from '../protocols/tls/identity.ts';
import { FoundTargets } from './found-targets.ts';
import { identityKeys } from './http-access.ts';
import { instanceRules, lxdAccessSchema } from './instance-rules.ts';
import { openCluster } from './lxd-access.ts';

export interface Service {
  readonly project: string;
  readonly name: string;
  readonly member: string;
}

export const serviceLabels = ['project', 'name', 'member'] as const;

/** Facts of the target `discovery`. */
export interface DiscoveryFacts {
  /** Number of instances that match a rule. */
  readonly found: number;
  /** Indexes of the rules under `instances` that match no instance. */
  readonly unmatchedRules?: readonly number[];
}

export interface ServiceClient {
  readonly service: Service;
  readonly channel: ControlChannel;
}

/** Configuration keys of a source whose services can run in instances. */
export const instanceKeys = {
  lxd: lxdAccessSchema('It needs the right to exec in the instances.'),
  instances: instanceRules,
};

/** Path of a socket on this host. A relative path starts at the folder of the configuration file. */
export const socketPath = z.string().refine((text) => /^(\/|[^:]+$)/.test(text), 'not a path');

/** Configuration keys of a service that is listed under `servers`. */
export const serviceKeys = {
  name: z.string().min(1).describe('Value of the label `name`.'),
  project: z.string().min(1).optional().describe('Value of the label `project`, if the service runs in an instance.'),
  member: z.string().min(1).optional().describe('Member on which the service runs.'),
};

/** Two servers with the same labels would produce duplicate series. */
export const haveUniqueNames = (servers: readonly z.output<z.ZodObject<typeof serviceKeys>>[]) =>
  new Set(servers.map(({ member, name, project }) => JSON.stringify([project, name, member]))).size === servers.length;
export const duplicateNameMessage = 'two servers have the same name';

/** Schema of `servers` for unbound and NSD, which have the same control protocol. */
export const controlServers = (port: number) =>
  z
    .array(
      z
        .strictObject({
          ...serviceKeys,
          socket: socketPath.optional().describe('Control socket on this host.'),
          address: z
            .union([z.ipv4(), z.ipv6()], { error: 'not an IP address' })
            .optional()
            .describe('Address of the control port, instead of the socket.'),
          port: z.int().min(1).max(65535).default(port),
          certificate: identityKeys.certificate.describe('Certificate of the control program (PEM).'),
          key_file: identityKeys.key_file,
          server_certificate: z.string().min(1).optional().describe('Certificate of the server (PEM).'),
        })
        .refine(
          ({ address, socket }) => (address === undefined) !== (socket === undefined),
          'set either socket or address',
        )
        .refine(
          ({ address, certificate, key_file, server_certificate }) =>
            [certificate, key_file, server_certificate].every(
              (file) => (file === undefined) === (address === undefined),
            ),
          'an address needs certificate, key_file and server_certificate; they are not allowed with a socket',
        ),
    )
    .refine(haveUniqueNames, duplicateNameMessage)
    .default([])
    .describe('Services that do not run in an instance, or whose instance no rule matches.');

interface ServicesConfig {
  readonly lxd?: Parameters<typeof openCluster>[0] | undefined;
  readonly instances: z.output<typeof instanceRules>;
  readonly servers: readonly unknown[];
}

/** For `superRefine`: requires `instances` or `servers`, and `lxd` if there are `instances`. */
export function checkServices({ instances, lxd, servers }: ServicesConfig, context: z.core.$RefinementCtx): void {
  const report = (key: string, message: string) => context.addIssue({ code: 'custom', path: [key], message });
  if (instances.length + servers.length === 0) report('instances', 'set instances or servers');
  if (instances.length > 0 && !lxd) report('lxd', 'missing: needed to find instances');
}

/** Configuration schema of the sources `unbound` and `nsd`. */
export const remoteControlConfig = (port: number, description: string) =>
  z
    .strictObject({ ...instanceKeys, servers: controlServers(port) })
    .superRefine(checkServices)
    .describe(description);

type ControlServer = z.output<ReturnType<typeof controlServers>>[number];

/** The commands to send over the control channel, and the name that the server's TLS certificate must have. */
export interface ControlCommands {
  readonly commands: readonly string[];
  readonly servername: string;
}

/** Creates the client for an entry of `servers`. @throws if a certificate cannot be read */
export const createServiceClient = (
  server: ControlServer,
  { commands, servername }: ControlCommands,
): ServiceClient => ({
  service: serviceOf(server),
  channel: new ControlSocket(addressOf(server, servername), commands),
});

export const serviceOf = ({ member = '', name, project = '' }: z.output<z.ZodObject<typeof serviceKeys>>): Service => ({
  project,
  name,
  member,
});

function addressOf(server: ControlServer, servername: string): ControlAddress {
  const { address = '', certificate = '', key_file = '', port, server_certificate = '', socket } = server;
  if (socket !== undefined) return { socket };
  const identity = readIdentity(certificate, key_file);
  return { host: address, port, identity, ca: readText(server_certificate), servername };
}

/** Finds the instances of a service and keeps a client for each. */
export class ServiceDiscovery {
  readonly #finder: InstanceFinder;
  readonly #targets: FoundTargets<Service, ServiceClient>;
  #instances: readonly FoundInstance[] | undefined;

  /** @param argv command that prints the service's statistics inside the instance */
  constructor(cluster: LxdCluster, rules: z.output<typeof instanceRules>, argv: readonly string[]) {
    this.#finder = new InstanceFinder(cluster, rules);
    this.#targets = new FoundTargets((service) => {
      const { name: instance, project } = service;
      return specOf({ service, channel: new ControlProgram(new LxdExec(cluster, { project, instance }), argv) });
    });
  }

  get specs(): readonly TargetSpec<ServiceClient>[] {
    return this.#targets.specs;
  }

  get unmatchedRules(): readonly number[] {
    return this.#finder.unmatchedRules;
  }

  /** Addresses for the service discovery of Prometheus. @throws SourceError `unavailable` before the first search */
  discover(): readonly DiscoveredAddress[] {
    if (!this.#instances) throw new SourceError('unavailable', 'instances have not been read yet');
    return this.#instances.flatMap(({ addresses, member, name, project }) => {
      const address = addresses.find(isIPv4) ?? addresses[0];
      if (address === undefined) return [];
      return [{ address: bracketIPv6(address), member, instance: { project, name } }];
    });
  }

  /** Searches for matching instances, updates the targets and returns their number. @throws SourceError */
  async find(signal: AbortSignal, memory: Memory): Promise<number> {
    this.#instances = await this.#finder.find(signal, memory);
    this.#targets.replace(this.#instances.map(({ member, name, project }) => ({ project, name, member })));
    return this.#instances.length;
  }
}

const specOf = (client: ServiceClient): TargetSpec<ServiceClient> => {
  const { name, project } = client.service;
  return { name: project === '' ? name : `${project}/${name}`, scope: 'service', client };
};

/** Adds the member to the names of targets that would otherwise have the same name. */
export function disambiguateNames<Client>(
  specs: readonly TargetSpec<Client>[],
  memberOf: (client: Client) => string,
): readonly TargetSpec<Client>[] {
  return specs.map((spec) => {
    const member = memberOf(spec.client);
    const isDuplicate = specs.some((other) => other !== spec && other.name === spec.name);
    return isDuplicate && member !== '' ? { ...spec, name: `${spec.name} on ${member}` } : spec;
  });
}

/**
 * Opens the services under `servers`. Services in instances are added after the first read of the target `discovery`.
 * @param argv command that prints a service's statistics inside an instance
 * @throws if a certificate cannot be read
 */
export function openServices(
  { instances, lxd }: ServicesConfig,
  listedClients: readonly ServiceClient[],
  argv: readonly string[],
): OpenSource<ServiceClient | ServiceDiscovery> {
  const listedSpecs = disambiguateNames(listedClients.map(specOf), ({ service }) => service.member);
  if (!lxd || instances.length === 0) return { targets: () => listedSpecs, close: async () => undefined };
  const cluster = openCluster(lxd);
  const discovery = new ServiceDiscovery(cluster, instances, argv);
  const discoveryTarget = { name: 'discovery', scope: 'discovery', client: discovery };
  return {
    targets: () => [discoveryTarget, ...listedSpecs, ...discovery.specs],
    discover: () => discovery.discover(),
    close: () => cluster.close(),
  };
}

/** The collector that finds instances, for sources that use `openServices`. */
export function instancesCollector<Facts extends DiscoveryFacts>(source: string): Collector<ServiceDiscovery, Facts> {
  const foundInstances = gauge(`${source}_instances`, {
    help: 'Instances that match a rule under `instances` in the configuration and are not stopped.',
  });
  return {
    name: 'instances',
    scope: 'discovery',
    help: 'Finds services in instances. Without it, only services listed under `servers` are read.',
    metrics: [foundInstances],
    async collect({ client, emit, memory, signal }) {
      const count = await client.find(signal, memory);
      emit(foundInstances, {}, count);
      // The cast is safe: each target provides only a subset of the facts of its source.
      return { found: count, unmatchedRules: client.unmatchedRules } as Facts;
    },
  };
}
