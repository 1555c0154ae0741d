/** Limit for text from other systems in logs and web pages. */
export const MAX_TEXT_LENGTH = 500;

/** Whitespace, control and formatting characters, such as U+202E, which reverses the following text. */
const unprintable = /[\s\p{C}]+/gu;

/** These formatting characters are spelling: the joiners in emoji and in Persian, and the tags of a regional flag. */
const spelling = /^(?:\u200c|\u200d|[\u{e0030}-\u{e007a}]{3,7}\u{e007f})\s*$/u;

/** Returns one line of at most `max` characters, without control characters. */
export function plainText(text: string, max = MAX_TEXT_LENGTH): string {
  // Truncate first, so that a very long text does not slow down the replacement.
  const head = text.length > 4 * max ? text.slice(0, 4 * max) : text;
  const cleanText = head.replaceAll(unprintable, (run) => (spelling.test(run) ? run.replace(/\s+/, ' ') : ' ')).trim();
  if (cleanText.length <= max && head.length === text.length) return cleanText;
  return `${cleanText.slice(0, max - 1).replace(/[\ud800-\udbff]$/, '')}…`;
}

/** Logins in URLs, and values of parameters and options with the name of a secret, such as those of a mount command. */
const secrets = [
  /(:\/\/)[^\s/]+(?=@)/g,
  /((?:secret|token|password|passwd|key|signature)(?:=|":\s?))(?:"[^"]*"|'[^']*'|[^\s"'&,]+)/gi,
  /(--(?:secret|token|password|key) |\bBearer |Authorization: \w+ |\b[Pp]assword: )\S+/g,
];

/** A message of a monitored system, for display. A long one keeps its end, where chained errors have their cause. */
export function systemMessage(message: string): string {
  const reach = 4 * MAX_TEXT_LENGTH;
  const line = plainText(
    message.length > 2 * reach ? `${message.slice(0, reach)} ${message.slice(1 - reach)}` : message,
    2 * reach,
  );
  const text = secrets.reduce((rest, secret) => rest.replaceAll(secret, '$1<secret>'), line);
  return shortenMiddle(text, MAX_TEXT_LENGTH);
}

/** @param max an even number */
export const shortenMiddle = (text: string, max: number): string =>
  text.length <= max ? text : `${plainText(text, max / 2)}${plainText(text.slice(-max / 2))}`;
