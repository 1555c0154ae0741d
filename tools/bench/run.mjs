import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { requireIsolation } from '../../test/support/labs/isolation.ts';
import { missingFor } from '../../test/support/labs/needs.ts';

/**
 * `npm run bench [-- [--short] AREA…]` runs all files of this folder that export `run(report)`, one after the other.
 * Exits with 1 if a result exceeds its limit or a benchmark fails. `needs` lists the labs whose programs a file
 * requires. Limits are relative to another program or to `renderMs` of the same run, so that they do not depend on the
 * machine. `--short`: see short.mjs. `--list` only prints the names.
 */

let failed = 0;

/**
 * Prints one result.
 * @param {string} name
 * @param {number} value
 * @param {string} unit
 * @param {string} [note]
 * @param {number} [atMost] limit
 */
function report(name, value, unit, note = '', atMost) {
  if (!Number.isFinite(value)) throw new Error(`${name}: ${value} ${unit}`);
  const hasLimit = atMost !== undefined && !isShort;
  const isExceeded = hasLimit && value > atMost;
  if (isExceeded) failed++;
  const limitNote = hasLimit ? `${isExceeded ? 'MISSED' : 'ok'}, at most ${Number(atMost.toPrecision(2))}` : '';
  const digits = Math.abs(value) < 10 ? 2 : Math.abs(value) < 100 ? 1 : 0;
  console.log(
    `  ${name.padEnd(58)} ${value.toFixed(digits).padStart(9)} ${unit.padEnd(10)} ${limitNote.padEnd(20)} ${note}`,
  );
}

const args = process.argv.slice(2);
const isShort = args.includes('--short');
if (isShort) process.env.BENCH_SHORT = '1';
const requestedAreas = args.filter((arg) => arg !== '--short' && arg !== '--list');

/** Does not import the files, because some of the others are programs. */
const areas = readdirSync(import.meta.dirname)
  .filter((file) => /^export .*\brun\b/m.test(readFileSync(new URL(file, import.meta.url), 'utf8')))
  .map((file) => file.slice(0, -'.mjs'.length));

/** Only for a short run that hangs. It includes the start of the labs. */
const SHORT_TIMEOUT_MS = 600_000;

function failAfterTimeout(area) {
  setTimeout(() => {
    throw new Error(`benchmark ${area}: timed out after ${SHORT_TIMEOUT_MS / 1000} s`);
  }, SHORT_TIMEOUT_MS).unref();
}

async function runOne(area) {
  requireIsolation('npm run bench');
  if (isShort) failAfterTimeout(area);
  const { needs = [], run } = await import(`./${area}.mjs`);
  console.log(area);
  const missing = needs.flatMap(missingFor);
  if (missing.length > 0) {
    console.log(`  CANNOT RUN: missing ${missing.join(', ')}; ".ci/run explore bench" installs it`);
    failed++;
    return;
  }
  const startedAt = Date.now();
  await run(report);
  if (isShort) console.log(`  ${((Date.now() - startedAt) / 1000).toFixed(1)} s`);
}

/** Each benchmark has its own process, so that its heap and its failure do not affect the next one. */
function runEach(selected) {
  for (const area of selected) {
    const words = [...process.execArgv, import.meta.filename, ...(isShort ? ['--short'] : []), area];
    if (spawnSync(process.execPath, words, { stdio: 'inherit' }).status === 0) continue;
    console.log(` FAIL  benchmark ${area}`);
    failed++;
  }
  console.log(`${selected.length - failed} passed, ${failed} failed`);
}

const unknown = requestedAreas.filter((area) => !areas.includes(area));
if (unknown.length > 0) throw new Error(`no such benchmark: ${unknown.join(', ')}; there are: ${areas.join(', ')}`);
if (args.includes('--list')) console.log(areas.join('\n'));
else if (requestedAreas.length === 1) await runOne(requestedAreas[0]);
else runEach(requestedAreas.length === 0 ? areas : requestedAreas);
process.exit(failed > 0 ? 1 : 0);
