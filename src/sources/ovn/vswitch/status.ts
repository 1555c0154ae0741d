/** An Open vSwitch datapath, parsed from the output of ovs-vswitchd control commands. */
export interface Datapath {
  /** `system@ovs-system` for the kernel datapath, `netdev@ovs-netdev` for the userspace datapath. */
  readonly name: string;
  readonly lookups: { readonly hit: number; readonly missed: number; readonly lost: number } | undefined;
  readonly flows: number | undefined;
  readonly flowLimit: number | undefined;
  readonly connections: number | undefined;
  readonly connectionLimit: number | undefined;
}

/** Parses `dpctl/show` (ovs-dpctl(8)). Each datapath starts with a `NAME:` line, followed by indented lines. */
export function parseDatapaths(text: string): readonly Pick<Datapath, 'name' | 'lookups' | 'flows'>[] {
  return splitSections(text, /^(\S+@\S+):$/).map(({ name, body }) => {
    const [, hit, missed, lost] = /^ +lookups: hit:(\d+) missed:(\d+) lost:(\d+)/m.exec(body) ?? [];
    return {
      name,
      lookups: hit ? { hit: Number(hit), missed: Number(missed), lost: Number(lost) } : undefined,
      flows: findNumber(body, /^ +flows: (\d+)/m),
    };
  });
}

/** Parses `upcall/show`. Returns the current flow limit of each datapath. */
export const parseFlowLimits = (text: string): ReadonlyMap<string, number> =>
  new Map(
    splitSections(text, /^(\S+@\S+):$/).flatMap(({ body, name }) => {
      const limit = findNumber(body, /\(limit (\d+)\)/);
      return limit === undefined ? [] : [[name, limit]];
    }),
  );

/** The logical flow node of ovn-controller's incremental processing engine. Its name depends on the OVN release. */
const flowNodeNames = ['logical_flow_output', 'lflow_output'];

/**
 * Parses `inc-engine/show-stats`. Returns the number of full recomputations and incremental updates of the logical flow
 * node, which is the most expensive one.
 */
export function parseComputations(text: string) {
  const stats = splitSections(text, /^Node: (\S+)$/).find(({ name }) => flowNodeNames.includes(name))?.body ?? '';
  return {
    recomputed: findNumber(stats, /^- recompute: +(\d+)/m),
    updated: findNumber(stats, /^- compute: +(\d+)/m),
  };
}

function findNumber(text: string, pattern: RegExp): number | undefined {
  const digits = pattern.exec(text)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

/** Splits a text at lines that match the heading. */
function splitSections(text: string, heading: RegExp): readonly { readonly name: string; readonly body: string }[] {
  const sections: { name: string; body: string }[] = [];
  for (const line of text.split('\n')) {
    const name = heading.exec(line)?.[1];
    const section = sections.at(-1);
    if (name !== undefined) sections.push({ name, body: '' });
    else if (section) section.body += `${line}\n`;
  }
  return sections;
}
