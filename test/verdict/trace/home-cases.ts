import type { HomeServer } from '../instances/home-server.ts';
import type { DelayName } from './delays.ts';

const CRASH = { stopReason: 'itself' };

type Case = (home: HomeServer) => unknown;

/** For each delay, a history of one server whose trace depends on it. */
export const homeCases = {
  'finding.serviceStart': (home) => {
    home.stop('web', { isStopRequested: true });
    home.pass(3);
    home.start('web');
    home.isPortOpen = false;
    home.pass(6);
  },
  'instance.shortStop': (home) => {
    home.stop('git');
    home.pass(10);
  },
  'instance.maxStart': (home) => {
    home.facts = { starts: [{ instance: 'p/git', description: 'Starting instance', startedAt: home.nowMs / 1000 }] };
    home.stop('git', { isStopRequested: true });
    home.pass(12);
  },
  'instance.intendedStop': (home) => {
    home.stop('git');
    home.pass(15);
    // As after the restore of a snapshot.
    home.change('git', { lastPowerRunning: true });
    home.pass(6);
  },
  'instance.established': (home) => {
    home.start('job', { uuid: 'another' });
    home.pass(90);
    home.stop('job');
    home.pass(6);
  },
  'instance.maxGap': (home) => {
    home.stop('web', { isStopRequested: true });
    home.pass(8 * 60);
    home.start('web');
    home.pass(5);
    home.isPortOpen = false;
    home.pass(3);
    home.stop('web', { ...CRASH, stoppedAtMs: home.nowMs });
    home.pass(4);
  },
  'instance.maxPause': (home) => {
    home.pass(90);
    home.stop('web', { isStopRequested: true });
    home.pass(8 * 60);
    home.start('web');
    home.isPortOpen = false;
    home.pass(6);
  },
  'outage.serverRecovery': (home) => {
    home.reboot();
    home.pass(8);
  },
  'reboot.max': (home) => {
    home.stop('git');
    home.pass(8);
    home.daemon = 'silent';
    home.pass(100);
  },
  'silence.endAfterHealthy': (home) => {
    home.stop('git', CRASH);
    home.pass(2);
    home.accept({ endsAfterRecovery: true });
    home.pass(1);
    home.start('git');
    home.pass(90);
    home.stop('git', CRASH);
    home.pass(2);
  },
  'silence.maxWork': (home) => {
    home.plan('everything', 10 * 24 * 60);
    home.stop('git', CRASH);
    home.pass(2);
  },
} satisfies Partial<Record<DelayName, Case>>;
