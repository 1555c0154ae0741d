import { onTestFinished } from 'vitest';
import { until } from '../support/eventually.ts';
import { configFile, oneSource, startRackwatch } from './program.ts';

/** Runs the built `serve` with this state file until the end of the test. */
export const serveWithState = (stateFile: string, sources = oneSource) =>
  serveWithConfig(configFile(`${sources}expectations: { state_file: ${JSON.stringify(stateFile)} }\n`));

export async function serveWithConfig(config: string) {
  const program = startRackwatch('serve', '--config', config, '--listen', '127.0.0.1:0');
  onTestFinished(() => void program.child.kill('SIGKILL'));
  const url = await until(() => /"url":"([^"]+)"/.exec(program.output())?.[1], { what: 'the address it listens on' });
  const get = async (path: string) => (await fetch(url + path)).text();
  const hasFinding = async () => (await get('/metrics')).includes('rackwatch_finding{check="RackwatchStateNotSaved"');
  return { ...program, config, get, hasFinding, url };
}
