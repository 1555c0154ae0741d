import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Config } from '../../config/schema.ts';
import { describeError } from '../../engine/errors.ts';
import type { AlertingProgram } from '../../model/watching/delivery.ts';
import { version } from '../../version.ts';
import type { Host } from '../host.ts';
import { startService } from '../init/service.ts';
import { print } from '../print.ts';
import { readReloadResult } from '../runtime-files.ts';
import { sudo } from '../suggest-command.ts';
import { logCommand, poll, restartUnit, showUnit } from '../units.ts';
import { packages } from './debian.ts';
import { addresses } from './links.ts';
import { ask, hasNewFlags, readLoadTimeMs } from './loaded-files.ts';

const RELOAD_TIMEOUT_MS = 60_000;

/** A unit that the operator has `stopped` stays so. */
export type Reload = 'done' | 'current' | 'stopped' | 'failed';

export const restartProgram = (program: AlertingProgram, config: Config, host: Host): Promise<boolean> =>
  restartUnit(host, packages[program], () => ask(program, '/-/ready', config, host));

/** Makes Debian's Prometheus or Alertmanager run its files, and prints the result. */
export function reloadProgram(program: AlertingProgram, config: Config, host: Host): Promise<Reload> {
  const unit = packages[program];
  const readTime = () => readLoadTimeMs(program, config, host);
  return reloadUnit(host, unit, async (needsRestart) => {
    await validate(program, host);
    const before = await readTime();
    if (before === undefined && (await showUnit(host, unit, 'ActiveState')) === 'active') {
      await (needsRestart ? host.run('systemctl', 'restart', unit) : hangUp(host, unit));
      print(`? ${unit} was asked to reload, but does not answer at ${addresses[program]}: ${logCommand(unit)}`);
      return true;
    }
    if (needsRestart) return restartProgram(program, config, host);
    await hangUp(host, unit);
    await poll(RELOAD_TIMEOUT_MS, async () => ([before, undefined].includes(await readTime()) ? undefined : true));
    print(`✓ ${unit} has reloaded`);
    return true;
  });
}

/** A reload keeps the values of the last day, which a restart loses. */
export const reloadService = (host: Host): Promise<Reload> =>
  reloadUnit(host, 'rackwatch', async (needsRestart) => {
    const before = readReloadResult(host.root);
    if (needsRestart || before?.release !== version) return startService(host);
    await hangUp(host, 'rackwatch');
    const after = await poll(RELOAD_TIMEOUT_MS, async () => {
      const result = readReloadResult(host.root);
      return result?.count === before.count ? undefined : result;
    });
    if (after.error !== undefined) throw new Error(after.error);
    if (after.needsRestart) return startService(host);
    print('✓ rackwatch has reloaded');
    return true;
  });

export async function previewReload(host: Host, unit: string): Promise<Reload> {
  if ((await showUnit(host, unit, 'ActiveState')) === 'inactive') return 'stopped';
  print(`Would reload ${unit}.`);
  return 'done';
}

async function reloadUnit(
  host: Host,
  unit: string,
  reload: (needsRestart: boolean) => Promise<boolean>,
): Promise<Reload> {
  try {
    const state = await showUnit(host, unit, 'ActiveState');
    if (state === 'inactive') return 'stopped';
    return (await reload(state !== 'active' || (await hasNewFlags(host, unit)))) ? 'done' : 'failed';
  } catch (error) {
    print(`✗ ${unit} has not reloaded: ${describeError(error)}`, `  Its log: ${logCommand(unit)}`);
    return 'failed';
  }
}

/** The `ExecReload` of Debian's units needs /bin/kill, which a minimal system lacks. */
const hangUp = (host: Host, unit: string) => host.run('systemctl', 'kill', '--kill-who=main', '--signal=HUP', unit);

const validators = { prometheus: ['promtool', 'check', 'config'], alertmanager: ['amtool', 'check-config'] } as const;

/** A restart with a wrong file would end a working program. The output is not shown, because it can quote a secret. */
async function validate(program: AlertingProgram, host: Host): Promise<void> {
  const [tool, ...words] = validators[program];
  if (!existsSync(join(host.root, 'usr/bin', tool))) return;
  const args = ['-u', 'prometheus', '--', tool, ...words, join(host.root, `etc/prometheus/${program}.yml`)];
  await host.run('runuser', ...args).catch(() => {
    throw new Error(`its files are not valid. This shows why: ${sudo}runuser ${args.join(' ')}`);
  });
}
