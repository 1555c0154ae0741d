/** Limit for text from other systems in logs and web pages. */
export const MAX_TEXT_LENGTH = 500;

/** Whitespace, control and formatting characters, such as U+202E, which reverses the following text. */
const unprintable = /[\s\p{C}]+/gu;

/** Returns one line of at most `max` characters, without control characters. */
export function plainText(text: string, max = MAX_TEXT_LENGTH): string {
  // Truncate first, so that a very long text does not slow down the replacement.
  const head = text.length > 4 * max ? text.slice(0, 4 * max) : text;
  const cleanText = head.replaceAll(unprintable, ' ').trim();
  if (cleanText.length <= max && head.length === text.length) return cleanText;
  return `${cleanText.slice(0, max - 1).replace(/[\ud800-\udbff]$/, '')}…`;
}
