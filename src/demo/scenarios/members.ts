import { instances, members } from '../rack.ts';
import type { Scenario, Step } from '../scenario.ts';
import { faultScenario, forEach, REPAIR_SECONDS } from './fault.ts';

/** The weekly reboot of one member. */
const rebootSteps = (member: string): readonly Step[] => [
  { afterSeconds: 60, message: `${member} is being evacuated`, act: (state) => state.evacuate(member) },
  { afterSeconds: 120, message: `${member} reboots`, act: (state) => state.hang(member) },
  { afterSeconds: 420, message: `${member} is back`, act: (state) => state.revive(member) },
  { afterSeconds: 60, message: `${member} is being restored`, act: (state) => state.restore(member) },
  { afterSeconds: 240, message: `${member} has all its instances again`, act: () => undefined },
];

/** Scenarios that affect a whole server in every layer. */
export const memberScenarios: readonly Scenario[] = [
  {
    name: 'rolling-reboot',
    help: 'The weekly maintenance: each member in turn is evacuated, rebooted and restored.',
    steps: members.flatMap(({ name }) => rebootSteps(name)),
  },
  faultScenario(
    'member-dies',
    'The server langara loses its power.',
    [(state) => state.kill('langara'), (state) => state.revive('langara')],
    'langara loses its power',
    'langara has power again',
  ),
  {
    name: 'evacuated-member-dies',
    help: 'orilla is evacuated for a reboot and does not return for an hour.',
    steps: [
      { afterSeconds: 10, message: 'orilla is being evacuated', act: (state) => state.evacuate('orilla') },
      { afterSeconds: 120, message: 'orilla reboots', act: (state) => state.hang('orilla') },
      { afterSeconds: 2 * REPAIR_SECONDS, message: 'orilla is back', act: (state) => state.revive('orilla') },
      { afterSeconds: 60, message: 'orilla is being restored', act: (state) => state.restore('orilla') },
    ],
  },
  {
    name: 'healed-alive',
    help: 'langara hangs with its power on, and LXD starts its instances on other members.',
    steps: [
      {
        afterSeconds: 10,
        message: 'langara hangs',
        act: (state) => {
          // The heartbeat notices the hang later, and the next step must come after the threshold.
          state.lxdConfig.set('cluster.healing_threshold', '100');
          state.hang('langara');
        },
      },
      { afterSeconds: 120, message: 'LXD moves the instances off langara', act: (state) => state.heal('langara') },
      { afterSeconds: REPAIR_SECONDS, message: 'langara is back', act: (state) => state.revive('langara') },
      { afterSeconds: 60, message: 'langara is being restored', act: (state) => state.restore('langara') },
    ],
  },
  {
    name: 'two-in-maintenance',
    help: 'langara is evacuated while abydos is still evacuated.',
    steps: [
      { afterSeconds: 10, message: 'abydos is being evacuated', act: (state) => state.evacuate('abydos') },
      { afterSeconds: 120, message: 'langara is being evacuated', act: (state) => state.evacuate('langara') },
      { afterSeconds: REPAIR_SECONDS, message: 'langara is being restored', act: (state) => state.restore('langara') },
      { afterSeconds: 240, message: 'abydos is being restored', act: (state) => state.restore('abydos') },
      {
        afterSeconds: 120,
        message: 'instances that were moved twice are moved home',
        act: (state) => {
          for (const instance of instances)
            if (state.placementOf(instance).location !== instance.home) state.bringHome(instance);
        },
      },
    ],
  },
  faultScenario(
    'all-dark',
    'All three servers hang at once, and only their BMCs answer.',
    forEach(
      members,
      (state, { name }) => state.hang(name),
      (state, { name }) => state.revive(name),
    ),
    'all servers hang',
    'all servers are back',
  ),
];
