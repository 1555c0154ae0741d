import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DemoRack } from '../../src/demo/index.ts';
import { type ProgramResult, startProgram } from '../cli/program.ts';
import { freePort } from '../support/free-port.ts';
import { start } from '../support/labs/process.ts';
import { waitHealthy } from '../support/labs/rackwatch.ts';
import { shortRunFlags } from '../support/node-flags.ts';
import { temporaryFile } from '../support/temporary.ts';

/** A release or this checkout: the built program, and its own simulated cluster. */
export interface Build {
  readonly main: string;
  startDemoRack(): Promise<DemoRack>;
}

/** A running `rackwatch serve`. */
export interface Server {
  readonly url: string;
  get(path: string): Promise<Response>;
  /** Scrapes, and returns the metrics. */
  scrape(): Promise<string>;
}

/**
 * A configuration for a simulated cluster. It only uses commands and routes, so that the same steps work with every
 * release.
 */
export class Installation {
  readonly #main: string;
  readonly #file: string;

  /** @param stateFolder contains `state_file` and the files beside it */
  constructor(
    { main }: Build,
    stateFolder: string,
    config: { readonly sources: object; readonly expectations?: object },
    file = temporaryFile('rackwatch.yaml'),
  ) {
    this.#main = main;
    this.#file = file;
    // Each scrape reads everything, and waits for a busy machine.
    const patient = Object.entries(config.sources).map(([name, settings]) => [
      name,
      { ...settings, timeout: '100s', min_age: '1ms', ...(name === 'ovn' && { answer_timeout: '60s' }) },
    ]);
    const expectations = { ...config.expectations, state_file: join(stateFolder, 'state.json') };
    const settings = { ...config, sources: Object.fromEntries(patient), expectations, scrape_timeout: '110s' };
    writeFileSync(this.#file, JSON.stringify(settings));
  }

  /** Runs a command with this configuration, and returns its output. */
  run(command: string, ...args: readonly string[]): Promise<ProgramResult> {
    return startProgram(this.#main, [command, '--config', this.#file, ...args]).ended;
  }

  /** Runs `serve` during `use`. Afterwards, it has written its files. @throws if it cannot read one of them */
  async serve<T>(args: readonly string[], use: (server: Server) => Promise<T>): Promise<T> {
    const address = `127.0.0.1:${await freePort()}`;
    const words = [...shortRunFlags, this.#main, 'serve', '--config', this.#file, '--listen', address, ...args];
    const child = start('released', process.execPath, words);
    const url = `http://${address}`;
    const get = (path: string) => fetch(url + path);
    try {
      await waitHealthy(url, child);
      const result = await use({ url, get, scrape: async () => (await get('/metrics')).text() });
      const complaint = /^.*(cannot read the|cannot be read|skipping records).*$/m.exec(child.output());
      if (complaint) throw new Error(complaint[0]);
      return result;
    } finally {
      await child.stop();
    }
  }
}

/** Runs `use` with the simulated cluster of a build. */
export async function withRack<T>(build: Build, use: (rack: DemoRack) => Promise<T>): Promise<T> {
  const rack = await build.startDemoRack();
  try {
    return await use(rack);
  } finally {
    await rack.close();
  }
}
