/** The families of a snapshot with these samples. */
export function textsOf(lines: readonly string[]) {
  const names = new Set(lines.map((line) => line.replace(/[{ ].*/s, '')));
  const family = (name: string) => {
    const own = lines.filter((line) => line.replace(/[{ ].*/s, '') === name);
    const header = { name, type: 'gauge', help: '' } as const;
    return [name, { header, series: own.length, chunks: [Buffer.from(`${own.join('\n')}\n`)] }] as const;
  };
  return [new Map([...names].map(family))];
}
