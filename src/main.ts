#!/usr/bin/env node
// No static imports and no new syntax: an old Node version must still be able to print the message below.
const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
if (major > 26 || (major === 26 && minor >= 15)) {
  // Node exits with this code if the event loop is empty before the command has ended.
  process.exitCode = 1;
  // Each small buffer keeps its whole pool alive, and Node has pools of 64 kB (nodejs/node#63597).
  Buffer.poolSize = 8192;
  const sighupSetup = process.argv[2] === 'serve' ? import('./cli/sighup.ts') : Promise.resolve();
  void sighupSetup
    .then(() => import('./cli/run.ts'))
    .then(({ runCli }) => runCli(process.argv.slice(2)))
    .then((code) => process.exit(code));
} else {
  process.stderr.write(
    `rackwatch: Node ${process.versions.node} is too old: install 26.15 or newer (https://nodejs.org, or NodeSource for Debian and Ubuntu)\n`,
  );
  process.exit(1);
}
