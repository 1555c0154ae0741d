/** The part of shipped.mjs that tools/soak.ts uses. */
export function programOfImage(folder?: string): {
  readonly node: string;
  readonly flags: readonly string[];
  readonly main: string;
  readonly env: Readonly<Record<string, string>>;
};
