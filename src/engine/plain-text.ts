/** Maximum length of text from other systems in logs and pages. */
export const MAX_TEXT = 500;

/** Whitespace, control and formatting characters, such as U+202E, which reverses the following text. */
const unprintable = /[\s\p{C}]+/gu;

/** Returns one line without control characters. The text is shortened first, to limit the time for a very long text. */
export function plainText(text: string, max = MAX_TEXT): string {
  const head = text.length > 4 * max ? text.slice(0, 4 * max) : text;
  const clean = head.replaceAll(unprintable, ' ').trim();
  if (clean.length <= max && head.length === text.length) return clean;
  return `${clean.slice(0, max - 1).replace(/[\ud800-\udbff]$/, '')}…`;
}
