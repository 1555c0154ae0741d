import type { DemoControls } from '../../src/engine/demo-controls.ts';

/** Controls with one scenario that record calls. */
export function quietDemo(): DemoControls & { readonly asked: string[] } {
  const asked: string[] = [];
  return {
    asked,
    mainScenarios: [],
    scenarioGroups: [{ title: 'Hardware', scenarios: [{ name: 'psu-fails', help: 'A <power> supply fails.' }] }],
    get latestRun() {
      const last = asked.at(-1);
      return last?.startsWith('play')
        ? {
            scenario: { name: 'psu-fails' },
            log: [{ at: Date.UTC(2026, 0, 1, 12, 30), text: 'PS2 of <abydos> fails' }],
          }
        : undefined;
    },
    play: (name) => void asked.push(`play ${name}`),
    reset: () => void asked.push('reset'),
  };
}
