/** Sorts the labels, and does not escape them. */
export function formatLabels(labels: Readonly<Record<string, string>>): string {
  const names = Object.keys(labels).sort();
  return names.length === 0 ? '' : `{${names.map((name) => `${name}="${labels[name]}"`).join(',')}}`;
}

/** Formats like `%g` in Go: values from 1e6 up and below 1e-4 have an exponent of at least two digits. */
export function formatValue(value: number): string {
  const magnitude = Math.abs(value);
  if (magnitude === 0 || (magnitude >= 1e-4 && magnitude < 1e6)) return String(value);
  return value.toExponential().replace(/e([+-])(\d)$/, 'e$10$2');
}
