import { afterAll, beforeAll, test, vi } from 'vitest';
import { describeLab } from '../../support/labs/lab.ts';
import { slowdown } from '../../support/labs/slowdown.ts';
import { type Daemon, vmLab } from '../../support/labs/vm.ts';
import { lifecycleCases } from './lifecycle.ts';
import { type Observer, startObserver } from './observer.ts';
import { usageCases } from './usage.ts';

// Each step has a timeout of its own, and a boot takes minutes.
vi.setConfig({ testTimeout: 1_800_000 * slowdown, hookTimeout: 1_800_000 * slowdown });

/** Each case prepares the machine itself. Their order saves boots. */
export function describeMachine(daemon: Daemon): void {
  describeLab([`vm ${daemon}`, 'prometheus'], () => {
    const lab = vmLab(daemon);
    let observer: Observer;
    // A lab that was started by hand is used as it is, and keeps running.
    let isOwnLab = false;

    beforeAll(async () => {
      isOwnLab = !lab.isReady();
      if (isOwnLab) await lab.start();
      observer = await startObserver(lab);
    });

    afterAll(async () => {
      await observer?.stop();
      if (isOwnLab) await lab.stop();
    });

    for (const [name, play] of Object.entries({ ...usageCases, ...lifecycleCases }))
      test(name, () => play(lab, observer));
  });
}
