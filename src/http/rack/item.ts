import type { VerdictState } from '../../checks/finding.ts';

/** Kinds of items in the picture, in the order in which they are drawn. */
export const itemKinds = [
  'supply',
  'fan',
  'component',
  'osd',
  'monitor',
  'manager',
  'mds',
  'voter',
  'northbound',
  'southbound',
  'link',
  'tunnel',
  'gateway',
  'instance',
  'router',
  'virtual-router',
  'session',
  'switch-part',
  'port',
  'dns',
  'name-server',
  'balancer',
  'backend',
  'finding',
] as const;
export type ItemKind = (typeof itemKinds)[number];

/** An element of the picture that can be selected. */
export interface Item {
  /** The same id as `thing` of a finding: `osd.5`, `supply.abydos.PS1`. */
  readonly id: string;
  readonly kind: ItemKind;
  /** Short enough for the picture. */
  readonly label: string;
  /** Full name for screen readers and tooltips: `osd.5 of langara`. */
  readonly name: string;
  readonly state: VerdictState;
  /** State as the system reports it: `up`, `evacuated`, `leader`. */
  readonly status: string;
  /** Used space of an OSD, as a ratio. */
  readonly fill?: number;
  readonly details: readonly (readonly [label: string, value: string])[];
  /** Values of dashboard variables; by default only `member`. */
  readonly variables?: Readonly<Record<string, string>>;
}

export interface Server {
  readonly name: string;
  readonly state: VerdictState;
  readonly status: string;
  /** Undefined if its BMC does not report it. */
  readonly powered: boolean | undefined;
  readonly memoryRatio: number | undefined;
  readonly loadPerCpu: number | undefined;
  /** Inlet or internal air temperature. */
  readonly airCelsius: number | undefined;
  readonly details: readonly (readonly [label: string, value: string])[];
  readonly items: readonly Item[];
}

/** An item without its state, which comes from the verdict. */
export type StatelessItem = Omit<Item, 'state' | 'details'> & {
  /** Rows without a value are omitted. */
  readonly details?: readonly (readonly [label: string, value: string | undefined])[];
  /** Id of the target that reports the item. If the target does not answer, the state of the item is unknown. */
  readonly target: string;
};

/** A box beside the servers: a switch, a router, or services. */
export interface Card {
  readonly title: string;
  /** Text in the upper right corner. */
  readonly status: string;
  readonly state: VerdictState;
  readonly rows: readonly ItemRow[];
}

export interface ItemRow {
  /** Empty if the title of the card is enough. */
  readonly title: string;
  readonly items: readonly Item[];
}

export interface Rack {
  readonly servers: readonly Server[];
  readonly cards: readonly Card[];
}

export const allItems = ({ cards, servers }: Rack): readonly Item[] => [
  ...servers.flatMap(({ items }) => items),
  ...cards.flatMap(({ rows }) => rows).flatMap(({ items }) => items),
];

export const percent = (ratio: number): string => `${Math.round(ratio * 100)} %`;
