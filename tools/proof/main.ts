import { updateFiles } from '../docs/generated-files.ts';
import { renderTable } from './table.ts';

updateFiles([['alerts/proof.md', renderTable()]], 'npm run proof');
