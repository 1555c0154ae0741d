import * as z from 'zod';
import { shortFingerprint } from '../tls/fingerprint.ts';

export const readEntitlements = ['can_view', 'can_view_metrics', 'can_view_resources', 'can_view_sensitive'] as const;

/** Before Incus 7.6, events and operations contain secrets that give write access, such as trust tokens. */
export const eventEntitlements = ['can_view_events', 'can_view_operations'] as const;

const entrySchema = z.strictObject({
  name: z.string(),
  fingerprint: z.string(),
  read: z.array(z.enum([...readEntitlements, ...eventEntitlements])),
  /** Objects of Incus: `instance:PROJECT/NAME`. */
  exec: z.array(z.string()),
});

/** The limits of one certificate. Each installation of rackwatch has its own entry. */
export type ScriptletEntry = z.output<typeof entrySchema>;

/** Names the certificate of a read-only key on the server, and on LXD also its group. */
export const keyNameOf = (fingerprint: string): string => `rackwatch-${shortFingerprint({ fingerprint })}`;

/** A JSON string is also a Starlark string, so no name can become code. */
export const renderScriptlet = (entries: readonly ScriptletEntry[]): string =>
  [
    '# Written by rackwatch init, which leaves it alone once you have edited it.',
    'KEYS = [',
    ...entries.map(({ exec, fingerprint, name, read }) => `  ${JSON.stringify({ name, fingerprint, read, exec })},`),
    ']',
    '',
    'def authorize(details, object, entitlement):',
    '  # Every client can renew its own certificate. That changes the fingerprint, but not the name.',
    '  name = details.Certificate.name if details.Certificate != None else None',
    '  for key in KEYS:',
    '    if details.Username == key["fingerprint"] or name == key["name"]:',
    '      return entitlement in key["read"] or (entitlement == "can_exec" and object in key["exec"])',
    '  return True',
  ].join('\n');

/** Undefined unless `renderScriptlet` has written the text, because rackwatch cannot evaluate Starlark. */
export function parseScriptlet(text: string): readonly ScriptletEntry[] | undefined {
  try {
    const lines = text.split('\n').filter((line) => line.startsWith('  {'));
    const entries = lines.map((line) => entrySchema.parse(JSON.parse(line.slice(0, -1))));
    return renderScriptlet(entries) === text.trimEnd() ? entries : undefined;
  } catch {
    return undefined;
  }
}

const LIST = String.raw`\['\w+'(?:, ?'\w+')*\]`;
const recipePattern = new RegExp(
  [
    String.raw`^def authorize\(details, object, entitlement\):`,
    String.raw`if details\.Username (!= '\w+'|not in ${LIST}):`,
    'return True',
    `return entitlement in (${LIST})$`,
  ].join('\n'),
);

const stringsIn = (code: string): readonly string[] => code.split("'").filter((_, index) => index % 2 === 1);

/**
 * Reads the scriptlet that rackwatch 0.9 and older told users to set. Indentation is ignored: no valid one makes these
 * four lines grant more.
 */
export function parseOldRecipe(text: string): readonly ScriptletEntry[] | undefined {
  const lines = text
    .replaceAll('"', "'")
    .split(/[\r\n]/)
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'));
  const [, users, entitlements] = recipePattern.exec(lines.join('\n')) ?? [];
  const { data: read } = z.array(z.enum(readEntitlements)).safeParse(stringsIn(entitlements ?? ''));
  if (!users || !read) return undefined;
  return stringsIn(users).map((fingerprint) => ({ name: keyNameOf(fingerprint), fingerprint, read, exec: [] }));
}
