export type Sample = readonly [labels: Readonly<Record<string, string>>, value: number];
export type Family = readonly [
  name: string,
  type: 'counter' | 'gauge' | 'untyped',
  help: string,
  samples: readonly Sample[],
];

export const gauge = (name: string, help: string, value: number, labels: Sample[0] = {}): Family => [
  name,
  'gauge',
  help,
  [[labels, value]],
];
