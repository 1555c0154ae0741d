import { describeExceptions, type Exception } from '../../checks/framework/describe-exceptions.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { State } from '../components/basics.tsx';
import { type Column, Table } from '../components/table.tsx';
import { usePage } from '../context.ts';

const looks = { applies: 'ok', void: 'off', unreadable: 'degraded' } as const;

const columns: readonly Column<Exception>[] = [
  {
    title: 'Key',
    kind: 'prose',
    value: ({ key, value }) => `${key}=${value}`,
    cell: ({ key, value }) => <code>{`${key}=${value}`}</code>,
  },
  {
    title: 'Effect',
    kind: 'prose',
    value: ({ text }) => text,
    cell: ({ status, text }) => <State look={looks[status]}>{text}</State>,
  },
];

/** The keys below `user.rackwatch.` of an instance and its profiles. */
export function Exceptions({ of }: { readonly of: InstanceFacts }) {
  const { limits } = usePage().result.input;
  return <Table id="exceptions" title="Exceptions" rows={describeExceptions(of, limits)} columns={columns} />;
}
