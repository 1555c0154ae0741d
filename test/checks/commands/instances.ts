import { expect } from 'vitest';
import type { FaultName } from '../../../src/engine/fault-names.ts';
import { instancesByName } from '../../../src/model/instances/index-of-instances.ts';
import { thingOf } from '../../../src/model/things.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import { until } from '../../support/labs/lab.ts';
import type { Cards, CommandCase } from './case.ts';
import type { ServerLab } from './servers.ts';

const LAST_WORDS = 'cannot open the database';

/** Runs `use` with a running container named `card`. In a cluster, it is not on the member that the client talks to. */
async function withContainer(
  { client, members, shell }: ServerLab,
  cards: Cards,
  { options = '', project = 'web' },
  use: (inProject: (words: string) => Promise<string>) => Promise<void>,
): Promise<void> {
  const inProject = async (words: string) => (await shell(`${client} --project ${project} ${words}`)).trim();
  await inProject(`launch bb card ${options} ${members[1] ? `--target ${members[1]}` : ''}`);
  try {
    await waitForState(cards, `${project}/card`, 'running');
    await use(inProject);
  } finally {
    await until(() => inProject('delete --force card').then(() => true), { what: 'the container is deleted' });
  }
}

const waitForState = (cards: Cards, name: string, state: string) =>
  cards.waitFor(`${name} is ${state}`, (app) => instancesByName(app.facts()).get(name)?.state === state);

const STATE = "list '^card$' -f csv -c s";

/** rackwatch expects a container with `boot.autostart` to run, and one that serves a port. */
const crashCase = (fault: FaultName, expectation: string, collectors = {}): CommandCase<ServerLab> => ({
  title: `${fault} shows the last words of a container, and starts it`,
  faults: [fault],
  collectors,
  play: (lab, cards) =>
    withContainer(lab, cards, {}, async (inProject) => {
      await inProject(expectation);
      await cards.waitFor('the change is read', (app) => {
        const { autostart, proxies = [] } = instancesByName(app.facts()).get('web/card') ?? {};
        return autostart || proxies.length > 0;
      });
      await inProject(`exec card -- sh -c 'echo ${LAST_WORDS} >/dev/console; poweroff -f' || true`);
      await until(async () => (await inProject(STATE)) === 'STOPPED', { what: 'the container has stopped' });
      await waitForState(cards, 'web/card', 'stopped');
      expect(await lab.shell(await cards.commandOf(fault, 'web/card'))).toContain(LAST_WORDS);
      expect(await inProject(STATE)).toBe('RUNNING');
      // This is why the log comes first. LXD 5.0.2 reports an empty log as an error.
      expect(await inProject('console card --show-log || true')).not.toContain(LAST_WORDS);
    }),
});

const frozenByCopy: CommandCase<ServerLab> = {
  title: 'InstanceDown names the copy that has frozen a container, and resumes a paused one',
  faults: ['InstanceDown'],
  play: (lab, cards) =>
    // LXD 5.0.2 only shows rackwatch the operations of the default project.
    withContainer(lab, cards, { project: 'default', options: '-c boot.autostart=true' }, async (inProject) => {
      const pool = await inProject("list '^card$' -f csv -c b");
      await inProject('exec card -- dd if=/dev/urandom of=/big bs=1M count=12');
      await inProject(`storage set ${pool} rsync.bwlimit=1000KiB`);
      const copying = inProject(`copy card card2 ${lab.members[1] ? `--target ${lab.members[1]}` : ''}`);
      try {
        await cards.waitFor('the copy is named', (app) =>
          findingsOf(app.verdict()).some(
            ({ hint = '', text }) => text.includes('card is frozen') && /^The operation "\w+ instance"/.test(hint),
          ),
        );
      } finally {
        await copying;
        await inProject(`storage unset ${pool} rsync.bwlimit`);
        await inProject('delete card2');
      }
      await inProject('pause card');
      await lab.shell(await cards.commandOf('InstanceDown', 'default/card'));
      expect(await inProject(STATE)).toBe('RUNNING');
    }),
};

const servePort = 'config device add card port proxy listen=tcp:0.0.0.0:8099 connect=tcp:127.0.0.1:80';

const restartLoop: CommandCase<ServerLab> = {
  title: 'InstanceRestartLoop shows the console of the container',
  faults: ['InstanceRestartLoop'],
  limits: { InstanceRestartLoop: 1 },
  play: (lab, cards) =>
    withContainer(lab, cards, {}, async (inProject) => {
      await inProject(`exec card -- sh -c 'echo "echo ${LAST_WORDS} >/dev/console" >>/etc/rc; reboot -f' || true`);
      const command = await cards.commandOf('InstanceRestartLoop', 'web/card');
      const log = await until(async () => (await lab.shell(command)).match(LAST_WORDS), { what: 'the log is shown' });
      expect(log[0]).toBe(LAST_WORDS);
    }),
};

/** Without a terminal, `edit` reads the new YAML from its input. */
const raiseLimits: CommandCase<ServerLab> = {
  title: 'the faults about limits edit the instance or the project',
  faults: ['InstanceMemoryExhausted', 'InstanceOutOfMemory', 'InstanceProcessesExhausted', 'ProjectQuotaNear'],
  limits: { ProjectQuotaNear: 0.001 },
  play: (lab, cards) =>
    withContainer(lab, cards, { options: '-c limits.processes=100' }, async (inProject) => {
      const raise = (show: string, key: string, value: number, command: string) =>
        inProject(`${show} | sed 's/${key}: .*/${key}: "${value}"/' | ${command}`);
      const faults = ['InstanceMemoryExhausted', 'InstanceOutOfMemory', 'InstanceProcessesExhausted'] as const;
      for (const [index, fault] of faults.entries()) {
        const command = await cards.commandIf(fault, { subject: thingOf('instance', 'web', 'card') });
        await raise('config show card', 'limits.processes', 200 + index, command);
        expect(await inProject('config get card limits.processes')).toBe(String(200 + index));
      }
      const before = await inProject('project get web limits.containers');
      await inProject('project set web limits.containers=20');
      await raise('project show web', 'limits.containers', 30, await cards.commandOf('ProjectQuotaNear', 'of web'));
      expect(await inProject('project get web limits.containers')).toBe('30');
      await inProject(`project set web limits.containers=${before}`);
    }),
};

const hangingStop: CommandCase<ServerLab> = {
  title: 'OperationHangs lists the operation',
  faults: ['OperationHangs'],
  limits: { OperationHangs: 0.0001 },
  play(lab, cards) {
    // LXD 5.0.2 only shows rackwatch the operations of the default project.
    const project = lab.client === 'lxc' ? 'default' : 'web';
    return withContainer(lab, cards, { project, options: '-c raw.lxc=lxc.signal.halt=SIGCONT' }, async (inProject) => {
      const stopping = inProject('stop card --timeout 120 || true');
      const list = await lab.shell(await cards.commandOf('OperationHangs', 'Stopping instance'));
      expect(list).toMatch(/Stopping instance\W+RUNNING/);
      await inProject('exec card -- poweroff -f || true');
      await stopping;
    });
  },
};

export const instanceCases: readonly CommandCase<ServerLab>[] = [
  crashCase('InstanceDown', 'config set card boot.autostart=true'),
  crashCase('InstanceEndedByItself', servePort),
  crashCase('InstanceStopUnexplained', servePort, { events: false }),
  frozenByCopy,
  restartLoop,
  raiseLimits,
  hangingStop,
];

export const moveBack: CommandCase<ServerLab> = {
  title: 'InstanceDisplaced moves a running and a stopped container back',
  faults: ['InstanceDisplaced'],
  play: (lab, cards) =>
    withContainer(lab, cards, {}, async (inProject) => {
      for (const [origin, state] of [
        ['m1', 'running'],
        ['m2', 'stopped'],
      ] as const) {
        if (state === 'stopped') await inProject('stop --force card');
        await inProject(`config set card volatile.evacuate.origin=${origin}`);
        await cards.waitFor(`the ${state} container belongs to ${origin}`, (app) => {
          const instance = instancesByName(app.facts()).get('web/card');
          return instance?.evacuateOrigin === origin && instance.state === state;
        });
        await lab.shell(await cards.commandOf('InstanceDisplaced', 'web/card'));
        expect(await inProject(`${STATE}L`)).toBe(`${state.toUpperCase()},${origin}`);
      }
    }),
};
