/*
 * Libraries that are slow to load, and that most commands don't use. packaging/bundle.mjs reads this list, and makes all
 * other modules load them at the first use of an export. `serve` imports this file and so loads them at its start,
 * because a package upgrade can replace their files while it runs.
 *
 * Use their exports inside functions, and import a function or class by its name instead of as the default.
 */
import 'dns-packet';
import 'marked';
import 'net-snmp';
import 'node:dgram';
import 'node:dns/promises';
import 'node:http';
import 'node:tls';
import 'node:zlib';
import 'undici';
import 'ws';
