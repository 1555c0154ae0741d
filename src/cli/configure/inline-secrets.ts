import { parse } from 'yaml';

interface AlertmanagerConfig {
  readonly receivers: readonly { readonly name: string }[];
}

/** The parameters that `configure` adds to the topic of ntfy. They are no secret, and an operator may change them. */
const ntfyParameters = /[?&](template|title|message|priority|click)=[^&]*/g;

type Entry = readonly [key: string, text: string];

function listTexts(value: unknown, key = ''): readonly Entry[] {
  if (typeof value === 'string') return [[key, value]];
  if (Array.isArray(value)) return value.flatMap((item) => listTexts(item, key));
  return Object.entries(value ?? {}).flatMap(([name, inner]) => listTexts(inner, name));
}

function readReceivers(text: string): AlertmanagerConfig['receivers'] {
  try {
    const { receivers } = parse(text, { merge: true, logLevel: 'error' }) as AlertmanagerConfig;
    return receivers.filter(Boolean);
  } catch {
    // The reload reports an invalid file. The error of the parser could quote a secret.
    return [];
  }
}

/** Whether an edited alertmanager.yml has another value for one of these secrets. A removed receiver or key has none. */
export function hasOtherSecret(edited: string, wanted: AlertmanagerConfig, secrets: readonly string[]): boolean {
  const secretOf = (text: string) => text.replaceAll(ntfyParameters, '');
  const receivers = readReceivers(edited);
  return wanted.receivers.some((receiver) => {
    const present = listTexts(receivers.find(({ name }) => name === receiver.name));
    return listTexts(receiver).some(([key, text]) => {
      const values = present.filter(([other]) => other === key).map(([, value]) => secretOf(value));
      return secrets.includes(text) && values.length > 0 && !values.includes(secretOf(text));
    });
  });
}
