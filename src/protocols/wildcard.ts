/** `*` matches any text. */
export function matchesWildcard(pattern: string, text: string): boolean {
  const [head = '', ...rest] = pattern.split('*');
  if (rest.length === 0) return pattern === text;
  const tail = rest.pop() as string;
  if (text.length < head.length + tail.length || !text.startsWith(head) || !text.endsWith(tail)) return false;
  let position = head.length;
  for (const literal of rest) {
    const index = text.indexOf(literal, position);
    if (index < 0) return false;
    position = index + literal.length;
  }
  return position <= text.length - tail.length;
}
