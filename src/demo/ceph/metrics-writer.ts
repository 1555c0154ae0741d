/** One sample line of the metrics text. */
export type Line = readonly [labels: Readonly<Record<string, string | number>>, value: number];

/** Writes metrics in the format of Ceph's prometheus module: an empty first line, and a decimal point in each value. */
export class MetricsWriter {
  text = '';

  family(name: string, type: 'counter' | 'gauge' | 'untyped', help: string, lines: readonly Line[]): void {
    this.text += `\n# HELP ceph_${name} ${help}\n# TYPE ceph_${name} ${type}`;
    for (const [labels, value] of lines) {
      const pairs = Object.entries(labels).map(([label, text]) => `${label}="${text}"`);
      this.text += `\nceph_${name}${pairs.length > 0 ? `{${pairs.join(',')}}` : ''} ${formatNumber(value)}`;
    }
  }

  /** Writes a family that has a single, unlabelled sample. */
  singleSample(name: string, type: 'gauge' | 'untyped', help: string, value: number): void {
    this.family(name, type, help, [[{}, value]]);
  }

  /** Writes an average as Ceph exposes it: as a `_sum` and a `_count` family. */
  average(
    name: string,
    help: string,
    lines: readonly (readonly [labels: Line[0], sum: number, count: number])[],
  ): void {
    const sums = lines.map(([labels, sum]): Line => [labels, sum]);
    const counts = lines.map(([labels, , count]): Line => [labels, count]);
    this.family(`${name}_sum`, 'counter', `${help} Total`, sums);
    this.family(`${name}_count`, 'counter', `${help} Count`, counts);
  }

  end(): string {
    return `${this.text}\n`;
  }
}

const formatNumber = (value: number): string => (Number.isInteger(value) ? value.toFixed(1) : String(value));
