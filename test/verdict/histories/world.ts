import type { TargetView } from '../../../src/engine/target.ts';
import { cluster, forward, PUBLIC } from '../../checks/probes/cluster.ts';
import { viewsOf } from '../assessing.ts';
import { guest, network } from '../guests.ts';

export const instanceNames = ['web', 'db', 'git', 'app'] as const;
export type InstanceName = (typeof instanceNames)[number];

/** The id of the probe of the published port of `web`. */
export const SITE = `probe.${PUBLIC}:80`;

/** The id of the finding about a fan of the switch. */
export const FAN = 'missing.switch.sw1.fan.FAN2';

/** It has no `boot.autostart`, so its owner may stop it. */
const OPTIONAL: InstanceName = 'app';

const OFFLINE_AFTER_MS = 20_000;
const AUTOSTART_AFTER_MS = 30_000;
const STALE_AFTER_MS = 180_000;

interface Instance {
  readonly member: string;
  /** `halted`: it has stopped with its server, which will start it again. */
  state: 'running' | 'crashed' | 'stopped' | 'halted' | 'deleted';
  startedAtMs: number;
  stoppedAtMs: number;
  /** The running rackwatch has received the event of its stop. */
  wasStopSeen: boolean;
}

const isDown = (name: InstanceName, state: Instance['state']): boolean =>
  state === 'stopped' ? name !== OPTIONAL : state !== 'running' && state !== 'deleted';

/** The simulated truth: four instances and a published port, on one server or on three, and a switch with two fans. */
export class World {
  nowMs = Date.parse('2027-01-01');
  isPortOpen = true;
  /** `removed`: its owner has said that it is gone on purpose. */
  fan: 'present' | 'lost' | 'removed' = 'present';
  readonly members: readonly string[];
  readonly instances: ReadonlyMap<InstanceName, Instance>;
  /** One at most, because two would cost the cluster its quorum. */
  #dead: { readonly member: string; forMs: number } | undefined;
  #sinceBootMs = Number.POSITIVE_INFINITY;
  #sincePassMs = 0;
  #lastAnswer: TargetView | undefined;

  constructor(isCluster: boolean) {
    this.members = isCluster ? ['a', 'b', 'c'] : ['a'];
    const running = {
      state: 'running',
      startedAtMs: this.nowMs - 86_400_000,
      stoppedAtMs: 0,
      wasStopSeen: false,
    } as const;
    this.instances = new Map(
      instanceNames.map((name, index) => [
        name,
        { ...running, member: (isCluster && index > 0 ? 'b' : 'a') as string },
      ]),
    );
  }

  get deadMember(): string | undefined {
    return this.#dead?.member;
  }

  /** The ids of all things that can fail. */
  listThings(): readonly string[] {
    const servers = this.members.map((member) => `server.${member}`);
    return [...servers, ...instanceNames.map((name) => `instance.p.${name}`), SITE, FAN];
  }

  /** The ids of the things that don't work, although they should. */
  listDown(): readonly string[] {
    return [
      ...(this.#dead ? [`server.${this.#dead.member}`] : []),
      ...[...this.instances].filter(([name, { state }]) => isDown(name, state)).map(([name]) => `instance.p.${name}`),
      ...(this.#isSiteUp() ? [] : [SITE]),
      ...(this.fan === 'lost' ? [FAN] : []),
    ];
  }

  /** The thing itself, and those without which it can't work. */
  listNeeded(thing: string): readonly string[] {
    if (thing === SITE) return [thing, ...this.listNeeded('instance.p.web')];
    const instance = this.instances.get(thing.replace('instance.p.', '') as InstanceName);
    return instance ? [thing, `server.${instance.member}`] : [thing];
  }

  stop(name: InstanceName, state: 'crashed' | 'stopped'): void {
    const instance = this.instances.get(name);
    if (instance?.state === 'running') Object.assign(instance, { state, stoppedAtMs: this.nowMs, wasStopSeen: true });
  }

  start(name: InstanceName): void {
    const instance = this.instances.get(name);
    if (instance && !['running', 'deleted'].includes(instance.state) && instance.member !== this.deadMember)
      Object.assign(instance, { state: 'running', startedAtMs: this.nowMs, wasStopSeen: false });
  }

  delete(name: InstanceName): void {
    const instance = this.instances.get(name);
    if (instance && instance.member !== this.deadMember) instance.state = 'deleted';
  }

  killServer(member: string): void {
    if (this.#dead) return;
    this.#dead = { member, forMs: 0 };
    for (const instance of this.instances.values())
      if (instance.member === member && instance.state === 'running') instance.state = 'halted';
  }

  bootServer(): void {
    if (this.#dead) this.#sinceBootMs = 0;
    this.#dead = undefined;
  }

  /** A new rackwatch has no events, and no earlier answer. */
  forgetEvents(): void {
    for (const instance of this.instances.values()) instance.wasStopSeen = false;
    this.#lastAnswer = undefined;
  }

  advance(stepMs: number): void {
    this.nowMs += stepMs;
    this.#sinceBootMs += stepMs;
    if (this.#dead) this.#dead.forMs += stepMs;
    if (this.#sinceBootMs > AUTOSTART_AFTER_MS)
      for (const [name, { state }] of this.instances) if (state === 'halted') this.start(name);
    this.#sincePassMs = this.#isSiteUp() ? 0 : this.#sincePassMs + stepMs;
  }

  /** What rackwatch reads now. */
  read(): TargetView[] {
    const isSilent = this.#dead && this.members.length === 1;
    const offline = this.#dead && this.#dead.forMs >= OFFLINE_AFTER_MS ? this.#dead.member : undefined;
    const members = this.members.map((name) => ({
      name,
      url: '',
      status: name === offline ? 'offline' : 'online',
      roles: [],
    }));
    const stops = [...this.instances]
      .filter(([, { state, wasStopSeen }]) => state === 'crashed' && wasStopSeen)
      .map(([name, { stoppedAtMs }]) => ({ instance: `p/${name}`, atMs: stoppedAtMs, reason: 'itself' }));
    const how = this.deadMember === 'a' ? { isTimeout: true } : { isRefused: true };
    const failure = this.#isSiteUp() ? undefined : ({ step: 'connect', reason: 'fails', ...how } as const);
    const [answer, ...probes] = viewsOf(
      cluster({
        instances: [...this.instances].flatMap(([name, instance], index) =>
          instance.state === 'deleted' ? [] : this.#describe(name, instance, index),
        ),
        facts: { members, stops, networks: [network({ forwards: [forward('80')] })] },
        results: [{ failure, passedAtMs: this.nowMs - this.#sincePassMs }],
      }),
    );
    if (!isSilent) this.#lastAnswer = answer;
    const hasSnapshot = (this.#dead?.forMs ?? 0) < STALE_AFTER_MS;
    const silence = {
      ...answer,
      up: false,
      snapshot: hasSnapshot ? this.#lastAnswer?.snapshot : undefined,
      lastCycle: { outcomes: [{ collector: 'any', failure: { code: 'timeout', message: 'timed out after 9 s' } }] },
    };
    return [(isSilent ? silence : answer) as TargetView, ...probes, ...this.#readSwitch()];
  }

  #readSwitch(): TargetView[] {
    const names = this.fan === 'present' ? ['FAN1', 'FAN2'] : ['FAN1'];
    const components = names.map((name) => ({ kind: 'fan', name, health: 'ok' }));
    return viewsOf({ switch: [{ target: 'sw1', facts: { components } }] });
  }

  #isSiteUp(): boolean {
    return this.isPortOpen && this.instances.get('web')?.state === 'running';
  }

  #describe(name: InstanceName, instance: Instance, index: number): object {
    const { member, startedAtMs, state, stoppedAtMs, wasStopSeen } = instance;
    const isRunning = state === 'running';
    return {
      ...guest(name, isRunning ? `10.94.0.${index + 2}` : undefined),
      ...{
        uuid: name,
        member,
        pools: ['local'],
        autostart: name === OPTIONAL ? undefined : true,
        lastUsedAt: startedAtMs / 1000,
      },
      state: member === this.deadMember ? 'error' : isRunning ? 'running' : 'stopped',
      lastPowerRunning: isRunning || state === 'halted',
      ...(state === 'stopped' && wasStopSeen && { isStopRequested: true, requestedStopAtMs: stoppedAtMs }),
    };
  }
}
