/** Finds a name in a text. If several match, such as `node` and `node-1`, returns the longest. */
export const findName = (text: string, names: readonly string[]): string | undefined =>
  names.filter((name) => mentions(text, name)).toSorted((a, b) => b.length - a.length)[0];

/** Whether a text contains a name as a whole word: `node1` is not in `node10 eth0`. */
function mentions(text: string, name: string): boolean {
  const [lowerText, lowerName] = [text.toLowerCase(), name.toLowerCase()];
  for (
    let start = lowerText.indexOf(lowerName);
    name !== '' && start >= 0;
    start = lowerText.indexOf(lowerName, start + 1)
  )
    if (!isWordCharacter(lowerText[start - 1]) && !isWordCharacter(lowerText[start + lowerName.length])) return true;
  return false;
}

const isWordCharacter = (character = ''): boolean => /[a-z0-9]/.test(character);
