import { unitName } from '../../../src/checks/redundancy/missing-units.ts';
import { components } from '../../../src/model/redundancy/services/service.ts';
import { texts } from './colors.ts';
import type { Styles } from './styles.ts';
import type { Column } from './table.ts';

/* Shows the values of the label `component` in the words of the web UI: "bond leg" for `bond_leg`. */

export const componentColumn: Column = {
  field: 'component',
  title: 'Component',
  width: 220,
  mappings: texts(...components.map((value) => ({ value, text: unitName(value), color: 'unknown' as const }))),
};

export const componentLegends: Styles = Object.fromEntries(
  components.map((component) => [`/^${component}$/`, { name: unitName(component) }]),
);
