import { type Page, rangeOf } from '../context.ts';

/** Call it after the values were requested. The script updates a page with this note sooner. */
export const readingNote = (page: Page) =>
  page.records.archive.pendingRead(rangeOf(page)) ? (
    <p class="empty" data-incomplete>
      Still loading the data for this time range.
    </p>
  ) : null;
