import { inWordsOf } from '../../report/words.ts';
import { usePage } from '../context.ts';
import { Time } from './basics.tsx';

/** Says what the last button has done. */
export function Confirmation() {
  const page = usePage();
  if (!page.confirmation) return null;
  const { note, text, untilMs } = page.confirmation;
  return (
    <p class="card confirmation" role="status" id="confirmation">
      <b>
        {inWordsOf(page, text)}
        {untilMs !== undefined && [' until ', <Time atMs={untilMs} />]}.
      </b>{' '}
      {note}
    </p>
  );
}
