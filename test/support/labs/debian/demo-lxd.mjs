// demo-lxd.mjs PACKAGE FOLDER: runs the simulated cluster of an installed package, and writes the options with which
// `init` reaches it to FOLDER/options.
import { readFileSync, writeFileSync } from 'node:fs';

const [, , installed, folder] = process.argv;
const { startDemoRack } = await import(`${installed}/dist/demo/index.js`);
const { certificate, endpoints, key_file: key } = (await startDemoRack()).sources.lxd;
// Copies that every user can read.
writeFileSync(`${folder}/client.crt`, readFileSync(certificate));
writeFileSync(`${folder}/client.key`, readFileSync(key));
const identity = `--certificate ${folder}/client.crt --key ${folder}/client.key`;
writeFileSync(`${folder}/options`, `--yes --endpoint ${endpoints[0]} ${identity}`);
