import type { Exit } from '../../src/reboot/host.ts';
import {
  createInstance,
  type FakeInstance,
  moveAway,
  moveBack,
  type Release,
  releases,
  setStatus,
} from './fake-maintenance.ts';

export const ok = (body: unknown = ''): Exit => ({
  status: 0,
  stdout: typeof body === 'string' ? body : JSON.stringify(body),
  stderr: '',
});
export const failed = (stderr: string, status = 1): Exit => ({ status, stdout: '', stderr });
const apiError = (text: string) => failed(`Error: ${text}\n`);

const MOVE_ERROR = 'Failed to migrate instance: No space left on device';

type Config = Record<string, string>;
interface Body {
  readonly name: string;
  readonly action: string;
  readonly config: Config;
}
interface Operation {
  readonly description: string;
  readonly finish: () => string | undefined;
  readonly endMs: number;
  err?: string;
}

const createMember = (name: string) => ({
  name,
  status: 'Online',
  boots: 0,
  upAtMs: -1e9,
  needsReboot: true,
  isFresh: false,
});
type Member = ReturnType<typeof createMember>;

/** Answers for `lxc query`, `ssh`, `ceph` and `rackwatch preflight`, in simulated time. The texts are those of LXD. */
export class FakeCluster {
  nowMs = 0;
  /** Duration of an operation and of a boot. */
  durationMs = 30_000;
  /** LXD from 5.0.9 answers `/wait` with an error for a failed operation, and after the timeout. */
  waitsWithErrors = false;
  refusesEarlyRestore = false;
  release: Release = 'lxd-5.0.2';
  /** The instance whose moves fail. */
  immovable: string | undefined;
  /** Whether a daemon gets the same pid at each boot. */
  keepsPid = false;
  os = 'Debian';
  certificate = 'a'.repeat(64);
  noout = false;
  /** Replaces fields of the answers of preflight. */
  answer: object = {};
  identity: object = {};
  readonly config: Config = {};
  readonly profiles = new Map<string, Config>();
  readonly members = ['b', 'a'].map(createMember);
  readonly instances = ['a', 'b'].flatMap((home) =>
    ['Running', 'Stopped'].map((status) => createInstance(`${status.toLowerCase()}-${home}`, home, status)),
  );
  /** Each yes, and each change except for locks and records. */
  readonly events: string[] = [];
  /** Changes that have endangered the cluster. */
  readonly violations: string[] = [];
  readonly #operations: Operation[] = [];

  member(name: string): Member {
    const member = this.members.find((candidate) => candidate.name === name);
    if (!member) throw new Error(`no member ${name}`);
    return member;
  }

  instance(name: string): FakeInstance {
    const instance = this.instances.find((candidate) => candidate.name === name);
    if (!instance) throw new Error(`no instance ${name}`);
    return instance;
  }

  get changes(): readonly string[] {
    return this.events.filter((event) => !event.startsWith('yes'));
  }

  /** Locks, records and flags. */
  get left(): readonly string[] {
    return [...this.profiles.keys(), ...Object.keys(this.config), ...(this.noout ? ['noout'] : [])];
  }

  pass(ms: number): void {
    this.nowMs += ms;
    for (const operation of this.#operations)
      if (operation.endMs <= this.nowMs) operation.err ??= operation.finish() ?? '';
  }

  run([program, ...args]: readonly string[]): Exit {
    this.pass(10);
    if (program === 'ssh') return this.#ssh(this.member(args[4] ?? ''), args.slice(5).join(' '));
    if (program === 'getent') return failed('', 2);
    if (program === 'ceph') return this.#ceph(args[1]);
    if (program === 'rackwatch') return this.#preflight(args);
    if (args[0] === 'config') throw new Error('the configuration of the server must not be written');
    const url = new URL(args.at(-1) ?? '', 'https://lxd');
    const body = JSON.parse((args[3] === '-d' && args[4]) || '{}') as Body;
    const target = url.searchParams.get('target') ?? /members\/(\w+)/.exec(url.pathname)?.[1];
    if (target && this.#isDown(this.member(target)))
      return apiError('Missing event connection with target cluster member');
    const member = this.member(target ?? 'b');
    return args[2] === 'GET' ? this.#get(url, member) : this.#change(`${args[2]} ${url.pathname}`, member, body);
  }

  reboot(member: Member): Exit {
    this.#guard(`reboot ${member.name}`, member);
    if (
      member.status !== 'Evacuated' ||
      this.instances.some((one) => one.location === member.name && one.status === 'Running')
    )
      this.violations.push(`${member.name} was not evacuated`);
    Object.assign(member, {
      boots: member.boots + 1,
      upAtMs: this.nowMs + this.durationMs,
      needsReboot: false,
      isFresh: true,
    });
    return ok();
  }

  #guard(change: string, member: Member): void {
    if (this.events.findLast((event) => event !== 'set noout') !== `yes ${member.name}`)
      this.violations.push(`${change} without a yes`);
    if (this.members.some((other) => other !== member && !this.#isBack(other)))
      this.violations.push(`${change} before the other member is back`);
    this.events.push(change);
  }

  #isBack = (member: Member): boolean =>
    member.status === 'Online' &&
    !this.#isDown(member) &&
    this.#instancesOf(member).every(({ name, status }) => status === 'Running' || !name.startsWith('running'));

  #isDown = (member: Member): boolean => member.upAtMs > this.nowMs;

  #get({ pathname, searchParams }: URL, member: Member): Exit {
    const [, id] = /operations\/(\d+)/.exec(pathname) ?? [];
    if (id) return this.#wait(id, Number(searchParams.get('timeout')) * 1000);
    if (pathname.startsWith('/1.0/instances/')) return ok(this.instance(pathname.split('/')[3] ?? ''));
    const body = {
      '/1.0': {
        config: this.config,
        environment: {
          certificate_fingerprint: this.certificate,
          server_clustered: true,
          os_name: this.os,
          server_name: member.name,
          addresses: [`[2001:db8:1::${member.name}]:8443`],
          server_pid: this.keepsPid ? 1 : member.boots + 1,
        },
      },
      '/1.0/cluster/members': this.members.map(({ name, status }) => ({
        server_name: name,
        status,
        url: `https://[2001:db8::${name}]:8443`,
      })),
      [`/1.0/cluster/members/${member.name}/state`]: {
        sysinfo: { uptime: Math.ceil((this.nowMs - member.upAtMs) / 1000) },
      },
      '/1.0/instances': this.instances,
      '/1.0/operations': { running: this.#operations.filter(({ err }) => err === undefined) },
      '/1.0/profiles': [...this.profiles].map(([name, config]) => ({ name, config })),
      '/os/1.0/system/update': { state: { needs_reboot: member.needsReboot } },
    }[pathname];
    return body ? ok(body) : apiError('not found');
  }

  #wait(id: string, timeoutMs: number): Exit {
    const operation = this.#operations[Number(id)];
    if (!operation || this.nowMs > operation.endMs + 5000) return apiError('Operation not found');
    this.pass(Math.max(0, Math.min(timeoutMs, operation.endMs - this.nowMs)));
    const { err } = operation;
    if (timeoutMs > 0 && this.waitsWithErrors && err !== '') return apiError(err ?? 'context deadline exceeded');
    return ok({ id, err: err ?? '', status_code: err === undefined ? 103 : err ? 400 : 200 });
  }

  #change(request: string, member: Member, body: Body): Exit {
    const name = request.split('/')[3] ?? '';
    if (request === 'POST /os/1.0/system/:reboot') return this.reboot(member);
    if (request === 'PATCH /1.0') throw new Error('a failed PATCH deletes the configuration of the server');
    if (request.includes('/profiles/')) return this.#changeProfile(name, body.config);
    if (request === 'POST /1.0/profiles') {
      if (this.profiles.has(body.name)) return apiError('The profile already exists');
      this.profiles.set(body.name, body.config);
      return ok();
    }
    if (Object.keys(body).join() !== 'action') this.violations.push(`${request} with ${JSON.stringify(body)}`);
    if (body.action === 'evacuate') return this.#evacuate(member);
    if (body.action === 'restore') return this.restore(member);
    this.events.push(`start ${name}`);
    setStatus(this.instance(name), 'Running');
    return this.#operate('Starting instance', () => undefined);
  }

  #changeProfile(name: string, config: Config | undefined): Exit {
    if (!this.profiles.has(name)) return apiError('Profile not found');
    if (config) this.profiles.set(name, config);
    else this.profiles.delete(name);
    return ok();
  }

  #operate(description: string, finish: Operation['finish']): Exit {
    const id = this.#operations.push({ description, finish, endMs: this.nowMs + this.durationMs }) - 1;
    return ok({ id: String(id), status_code: 103, err: '' });
  }

  #evacuate(member: Member): Exit {
    this.#guard(`evacuate ${member.name}`, member);
    if (member.status === 'Evacuated') return apiError('Cluster member is already evacuated');
    member.status = 'Evacuated';
    return this.#operate('Evacuating cluster member', () => {
      if (moveAway(this, member.name, this.immovable)) return undefined;
      member.status = releases[this.release].failedStatus;
      return MOVE_ERROR;
    });
  }

  restore(member: Member): Exit {
    this.events.push(`restore ${member.name}`);
    if (member.status === 'Online' && !releases[this.release].restoresOnline)
      return apiError('Cluster member is already restored');
    const isRefused = this.refusesEarlyRestore && member.isFresh;
    Object.assign(member, { status: 'Online', isFresh: false });
    return this.#operate('Restoring cluster member', () => {
      if (moveBack(this, member.name, isRefused ? `running-${member.name}` : this.immovable)) return undefined;
      member.status = 'Evacuated';
      return isRefused ? 'Migration API failure: Target node is offline' : MOVE_ERROR;
    });
  }

  #instancesOf = (member: Member) => this.instances.filter(({ home }) => home === member.name);

  #unitsOf = (member: Member) => [
    { thing: `server.${member.name}`, works: member.status === 'Online' && !this.#isDown(member) },
    ...this.#instancesOf(member)
      .filter(({ name }) => name.startsWith('running'))
      .map(({ home, location, name, status }) => ({
        thing: `instance.db.eu.${name}`,
        works: location === home && status === 'Running',
      })),
  ];

  #ssh(member: Member, command: string): Exit {
    if (this.#isDown(member)) return failed(`ssh: connect to host ${member.name} port 22: No route to host`, 255);
    if (command === 'reboot') return this.reboot(member);
    if (command === 'test -e /var/run/reboot-required') return member.needsReboot ? ok() : failed('');
    if (command.includes('uname -n'))
      return ok(`${member.name}\n2: eth0    inet6 2001:db8::${member.name}/64 scope global\n`);
    if (command.includes('uname -r')) return ok('6.1.0-18-amd64\nvmlinuz-6.1.0-18-amd64\n');
    return ok(`boot-${member.name}-${member.boots}\n`);
  }

  #ceph(command: string | undefined): Exit {
    const osds = [{ osd: 0, up: 1, public_addr: '[2001:db8::a]:6801/1234' }];
    if (command === 'dump') return ok({ fsid: 'ours', flags: `${this.noout ? 'noout,' : ''}sortbitwise`, osds });
    if (command === 'metadata') return ok([{ id: 0, hostname: 'a' }]);
    this.noout = command === 'set';
    this.events.push(`${command} noout`);
    return ok();
  }

  #preflight(args: readonly string[]): Exit {
    const after = (word: string) => (args.includes(word) && args[args.indexOf(word) + 1]) || '';
    const member = after('preflight');
    if (!this.members.some(({ name }) => name === member))
      return failed(`there is no member ${member}; there are: a, b`);
    const units = [...this.#unitsOf(this.member(member)), { thing: `instance.db.eu.stopped-${member}`, works: false }];
    const missing = units.filter(({ thing, works }) => !works && after('--expect').split(',').includes(thing));
    const result = {
      ...{ member, units, conditions: [], notes: [], moves: [], stops: [], unrequestedStops: [] },
      answer: missing.length > 0 ? 'no' : 'yes',
      reasons: missing.map(({ thing }) => ({ text: `${thing} is not back` })),
      identity: {
        isSimulated: false,
        server: 'lxd',
        certificate: this.certificate,
        cephFsid: 'ours',
        osds: [],
        ...this.identity,
      },
      ...this.answer,
    };
    if (result.answer === 'yes') this.events.push(`yes ${member}`);
    else this.pass(Number.parseInt(after('--wait'), 10) * 1000);
    return { ...ok(result), status: result.answer === 'yes' ? 0 : 1 };
  }
}
