import type { Thing } from '../../model/things.ts';
import type { Look } from '../../verdict/incidents/states/looks.ts';
import type { States } from '../../verdict/incidents/states/states.ts';

/** Kinds of items in the rack diagram on the status page, in the order in which they are drawn. */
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
  'switch-component',
  'port',
  'dns',
  'name-server',
  'balancer',
  'backend',
  'probe',
  'finding',
] as const;
export type ItemKind = (typeof itemKinds)[number];

/** A clickable element of the rack diagram, such as an OSD or a fan. */
export interface Item {
  readonly thing: Thing;
  readonly kind: ItemKind;
  /** Short text that is shown in the diagram. */
  readonly label: string;
  /** Full name for screen readers and tooltips: `power supply PS1 of abydos`. */
  readonly name: string;
  readonly state: Look;
  /** Status text from the monitored system: `up`, `evacuated`, `leader`. */
  readonly status: string;
  /** Used space of an OSD, as a ratio. */
  readonly usedRatio?: number;
  readonly details: readonly (readonly [label: string, value: string])[];
  /** Grafana variables for the link to the dashboard. If this is undefined, the link only sets `member`. */
  readonly variables?: Readonly<Record<string, string>>;
}

export interface Server {
  readonly name: string;
  readonly state: Look;
  readonly status: string;
  /** Undefined if its BMC does not report it. */
  readonly powered: boolean | undefined;
  /** The used share: `40 %`, or `≤ 95 %`. */
  readonly memory: string | undefined;
  readonly loadPerCpu: number | undefined;
  /** Inlet or internal air temperature. */
  readonly airCelsius: number | undefined;
  readonly details: readonly (readonly [label: string, value: string])[];
  readonly items: readonly Item[];
  /** Number of its instances that are not among the items. */
  readonly omittedInstances: number;
}

/** An item as the facts describe it. */
export type StatelessItem = Omit<Item, 'state' | 'details'> & {
  /** Rows without a value are omitted. */
  readonly details?: readonly (readonly [label: string, value: string | undefined])[];
};

export const withState = (states: States, { details = [], ...item }: StatelessItem): Item => ({
  ...item,
  details: details.filter((row): row is readonly [string, string] => Boolean(row[1])),
  state: states.of(item.thing),
});

/** A box beside the servers: a switch, a router, or services. */
export interface Card {
  readonly title: string;
  /** Text in the upper right corner. */
  readonly status: string;
  readonly state: Look;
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
