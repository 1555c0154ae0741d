import type { Device, Reading } from '../../model/hardware/sensors/chips.ts';
import { deviceThing, isAtLimit, sensorsByMember } from '../../model/hardware/sensors/sensors.ts';
import { formatValue } from '../../usage/format.ts';
import { isFine } from '../../verdict/incidents/states/looks.ts';
import type { Status } from '../components/columns.tsx';
import { Table } from '../components/table.tsx';
import { type Page, usePage } from '../context.ts';
import { formatCelsius, type SensorRow, Sensors } from './sensors.tsx';

/** A device without a limit is not judged, so it gets no tick. */
function statusOf({ states }: Page, member: string, device: Device): Status | undefined {
  const look = states.of(deviceThing(member, device));
  if (!isFine(look)) return { look, word: look === 'unknown' ? look : 'overheating' };
  if (device.criticalCelsius === undefined) return undefined;
  return isAtLimit(device) ? { look: 'info', word: 'at its limit' } : { look, word: 'ok' };
}

function deviceRows(page: Page, member: string, devices: readonly Device[]): readonly SensorRow[] {
  const rows: SensorRow[] = [];
  for (const device of devices) {
    const { celsius: value, criticalCelsius: upper, name } = device;
    const status = statusOf(page, member, device);
    if (value !== undefined) rows.push({ name, value, format: formatCelsius, upper, status });
  }
  return rows;
}

const fanRow = (fan: Reading): SensorRow => ({ ...fan, format: (rpm) => formatValue('rpm', rpm) });

const FANS = 'Fans are only listed while they spin, because an unused fan header looks the same as a stopped fan.';
const UNVERIFIED = 'Mainboards report nonsense for unconnected inputs, so these readings never raise a fault.';

/** The sensors that node_exporter reports for a server without a BMC. */
export function HostSensors({ member }: { readonly member: string }) {
  const page = usePage();
  const sensors = sensorsByMember(page.facts).get(member);
  if (!sensors) return null;
  const { devices, fans, unverified } = sensors;
  const rows = [...deviceRows(page, member, devices), ...fans.map(fanRow)];
  return (
    <>
      <Sensors rows={rows} note={rows.length > 0 ? FANS : undefined} />
      <Table<Reading>
        id="unverified"
        title="Unverified sensors"
        pageSize={10}
        rows={unverified}
        columns={[
          { title: 'Name', value: ({ name }) => name },
          {
            title: 'Reading',
            kind: 'number',
            value: ({ value }) => value,
            cell: ({ value }) => <span class="soft">{formatCelsius(value)}</span>,
          },
        ]}
        note={unverified.length > 0 ? UNVERIFIED : undefined}
      />
    </>
  );
}
