import { fanOrSensorThing } from '../../checks/hardware/servers.ts';
import { bmcFacts } from '../../sources/bmc/facts.ts';
import type { SwitchFacts } from '../../sources/switch/facts.ts';
import { formatCount } from '../../usage/format.ts';
import { listSamples, type Texts } from '../../usage/samples.ts';
import { isFine, rankOfLook } from '../../verdict/incidents/states/looks.ts';
import { Bar, State } from '../components/basics.tsx';
import { type Status, stateColumn } from '../components/columns.tsx';
import { type Column, Table } from '../components/table.tsx';
import type { Page } from '../context.ts';

export const formatCelsius = (value: number) => `${Math.round(value)} °C`;

const quantities = [
  { family: 'bmc_temperature_celsius', format: formatCelsius },
  { family: 'bmc_fan_speed_rpm', format: (value: number) => `${formatCount(value)} rpm` },
  { family: 'bmc_fan_speed_ratio', format: (value: number) => `${Math.round(100 * value)} %` },
  { family: 'bmc_power_watts', format: (value: number) => `${formatCount(value)} W` },
  { family: 'bmc_current_amperes', format: (value: number) => `${value.toFixed(1)} A` },
  { family: 'bmc_voltage_volts', format: (value: number) => `${value.toFixed(2)} V` },
];

export interface SensorRow {
  readonly name: string;
  readonly value: number;
  readonly format: (value: number) => string;
  /** Absent if the system reports none. */
  readonly status?: Status | undefined;
  /** The limits that the reading reaches first. */
  readonly lower?: number | undefined;
  readonly upper?: number | undefined;
}

export const bmcOf = ({ facts }: Page, member: string) =>
  facts.of(bmcFacts).find((bmc) => bmc.up && (bmc.facts.member || bmc.target) === member);

/** The last samples of a target, even if nobody has read it for long. */
export function snapshotOf({ app }: Page, source = '', target = ''): Texts {
  const [view] = app.views({ sources: [source], targets: [target] });
  return view?.snapshot ?? view?.lastCycle ?? { texts: [] };
}

export function serverSensorRows(page: Page, member: string): readonly SensorRow[] {
  const bmc = bmcOf(page, member);
  const snapshot = snapshotOf(page, 'bmc', bmc?.target);
  const thresholds = Map.groupBy(
    listSamples(snapshot, 'bmc_sensor_threshold', ['sensor', 'number', 'threshold']),
    ({ labels }) => `${labels.number} ${labels.sensor}`,
  );
  const rows = quantities.flatMap(({ family, format }) =>
    listSamples(snapshot, family, ['sensor', 'number']).map(({ labels: { number, sensor: name }, value }) => {
      const own = thresholds.get(`${number} ${name}`) ?? [];
      const limits = (side: string) =>
        own.filter(({ labels }) => labels.threshold.startsWith(side)).map((one) => one.value);
      const [lower, upper] = [Math.max(...limits('lower')), Math.min(...limits('upper'))].map((limit) =>
        Number.isFinite(limit) ? limit : undefined,
      );
      const thing = fanOrSensorThing(bmc?.facts ?? {}, member, { name, number });
      const word = bmc?.facts.faultySensors?.find((one) => one.name === name && one.number === number)?.health;
      const look = page.states.of(thing);
      return {
        name,
        value,
        format,
        lower,
        upper,
        status: { look, word: word ?? (look === 'off' ? 'no power' : 'ok') },
      };
    }),
  );
  return rows.toSorted((a, b) => rankOfLook(a.status.look) - rankOfLook(b.status.look));
}

const limitColumn = (title: string, side: 'lower' | 'upper'): Column<SensorRow> => ({
  title,
  kind: 'number',
  value: (row) => row[side],
  cell: (row) => (row[side] !== undefined ? <span class="soft">{row.format(row[side])}</span> : undefined),
});

const marginColumn: Column<SensorRow> = {
  title: 'Position within limits',
  key: 'between-the-limits',
  isExtra: true,
  value: ({ lower = 0, upper, value }) =>
    upper === undefined || upper <= lower ? undefined : (value - lower) / (upper - lower),
  cell(row) {
    const ratio = marginColumn.value(row);
    return typeof ratio === 'number' ? (
      <Bar ratio={Math.max(0, ratio)} label={`${row.name} between its limits`} />
    ) : undefined;
  },
};

const toDbm = (watts: number) => 10 * Math.log10(Math.max(watts, 1e-7) * 1000);

export const switchSensorRows = ({
  components = [],
  transceivers = [],
}: Partial<SwitchFacts>): readonly SensorRow[] => [
  ...components.flatMap(({ name, reading: value }) =>
    value === undefined ? [] : { name, value, format: formatCelsius, lower: undefined, upper: undefined },
  ),
  ...transceivers.map(({ ifName, kind, lane, maximum, minimum, value }) => {
    const isLight = kind !== 'temperature';
    const convert = (reading: number) => (isLight ? toDbm(reading) : reading);
    const [lower, upper] = [minimum, maximum].map((limit) => (limit === undefined ? undefined : convert(limit)));
    const name = `${ifName}${lane && ` lane ${lane}`} ${isLight ? `light ${kind}` : kind}`;
    return {
      name,
      value: convert(value),
      lower,
      upper,
      format: isLight ? (dbm: number) => `${dbm.toFixed(1)} dBm` : formatCelsius,
    };
  }),
];

interface SensorsProps {
  readonly rows: readonly SensorRow[];
  readonly note?: string | undefined;
}

/** Readings beside their limits. */
export const Sensors = ({ note, rows }: SensorsProps) => (
  <Table
    id="sensors"
    title="Sensors"
    pageSize={25}
    rows={rows}
    note={note}
    columns={[
      {
        title: 'Name',
        value: ({ name }) => name,
        cell: ({ name, status }) => (!status || isFine(status.look) ? name : <State look={status.look}>{name}</State>),
      },
      { ...stateColumn<SensorRow>(({ status }) => status), isExtra: true },
      { title: 'Reading', kind: 'number', value: ({ value }) => value, cell: ({ format, value }) => format(value) },
      limitColumn('Lower limit', 'lower'),
      limitColumn('Upper limit', 'upper'),
      marginColumn,
    ]}
  />
);
