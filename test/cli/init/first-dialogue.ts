export const PASSWORD = 'hunter2';
export const TOPIC = 'http://127.0.0.1:2586/hunter2';

/** The question after the token, on a server without read-only keys. */
export const keepFullAccess = ['Keep full access', 'y'] as const;

/** The questions of `init` about notifications and probes, and the answers of the lab of the first steps. */
export const firstDialogue = (mailServer: string, webhook: string) =>
  [
    ['How do you want to be notified', 'mail'],
    ['Recipients', 'ops@example.org'],
    ['Sender', ''],
    ['Mail server', mailServer],
    ['User', 'ops'],
    ['Password', PASSWORD],
    ['Also notify by', 'webhook'],
    ['URL', `${webhook}/${PASSWORD}`],
    ['Also notify by', 'ntfy'],
    ['Topic URL', TOPIC],
    ['Access token', ''],
    ['Also notify by', ''],
    ['Address of the rackwatch web UI', ''],
    ['Require a login', ''],
    ['Probe the TCP ports', 'y'],
    ['Send the weekly report', 'y'],
  ] as const;

/** `USER:PASSWORD` from the output of `init`. */
export const readLogin = (screen: string): string =>
  /Log in as (\w+) with the password (\w{20,})/.exec(screen)?.slice(1).join(':') ?? '';

/** The last questions, if root sets up the service at a terminal. */
export const startDialogue = [
  ['Start or restart the rackwatch service', ''],
  ['and start Prometheus and Alertmanager', ''],
] as const;

/** The last questions before `init` writes its files. */
export const probeDialogue = [
  ['Websites to monitor', ''],
  ['URLs of two unrelated sites', ''],
] as const;
