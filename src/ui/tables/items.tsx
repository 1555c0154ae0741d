import { capitalized } from '../../checks/framework/finding.ts';
import type { Thing } from '../../model/things.ts';
import { nameColumn, serverColumn, stateColumn } from '../components/columns.tsx';
import { Table } from '../components/table.tsx';
import { usePage } from '../context.ts';
import { withState } from '../rack/item.ts';
import type { PlacedItem } from '../rack/storage-items.ts';
import { withQuery } from '../urls.ts';

export const itemUrl = ({ id }: Thing): string => withQuery('rack', { part: id });

/** Daemons and components that have a state, but no values. */
export function ItemTable({
  id,
  items,
  title,
}: {
  readonly id: string;
  readonly title: string;
  readonly items: readonly PlacedItem[];
}) {
  const { states } = usePage();
  const rows = items.map(({ item, member }) => ({ ...withState(states, item), member }));
  return (
    <Table<(typeof rows)[number]>
      id={id}
      title={title}
      rows={rows}
      textOf={({ member, name }) => `${name} ${member}`}
      columns={[
        nameColumn(({ name, thing }) => ({ name: capitalized(name), url: itemUrl(thing) })),
        stateColumn(({ state, status }) => ({ look: state, word: state === 'unknown' ? 'unknown' : status })),
        serverColumn(({ member }) => member),
      ]}
    />
  );
}
