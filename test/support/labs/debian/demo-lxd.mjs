// demo-lxd.mjs PACKAGE FOLDER: runs the simulated cluster of an installed package, and writes the options with which
// `init` reaches it to FOLDER/options.
import { X509Certificate } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';

const [, , installed, folder] = process.argv;
const { startDemoRack } = await import(`${installed}/dist/demo/index.js`);
const { certificate, endpoints, key_file: key, server_certificate: server } = (await startDemoRack()).sources.lxd;
// Copies that every user can read.
writeFileSync(`${folder}/client.crt`, readFileSync(certificate));
writeFileSync(`${folder}/client.key`, readFileSync(key));
const identity = `--certificate ${folder}/client.crt --key ${folder}/client.key`;
const { fingerprint256 } = new X509Certificate(readFileSync(server));
writeFileSync(
  `${folder}/options`,
  `--yes --endpoint ${endpoints[0]} ${identity} --fingerprint ${fingerprint256} --full-access`,
);
