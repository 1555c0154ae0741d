/** Unprintable characters become `$'\xNN'`. Backslashes stand outside of quotes, where fish treats them like sh. */
export function shellWord(text: string): string {
  if (/^[\w@+:,./-]+$/.test(text)) return text;
  const quoted = text.replaceAll(/(['\\])|[\p{C}\p{Zl}\p{Zp}]+/gu, (match, special?: string) =>
    special ? `'\\${special}'` : `'$'${Buffer.from(match).toString('hex').replaceAll(/../g, '\\x$&')}''`,
  );
  return `'${quoted}'`;
}
