import { switchFacts } from '../../sources/switch/facts.ts';
import { createLister } from './things.ts';

/** Maps the hardware kinds of the switch source to `ListedName.kind`. */
export const thingKinds = { supply: 'power_supply', fan: 'fan' } as const;

/** Installed power supplies and fans. An empty slot is only reported if it was occupied before. */
export const switchThings = createLister(switchFacts, ({ components }) => {
  const ofKind = (kind: 'supply' | 'fan') =>
    components
      ?.filter((component) => component.kind === kind && component.health !== 'absent')
      .map(({ name }) => ({ name }));
  const [supplies, fans] = [ofKind('supply'), ofKind('fan')];
  return [supplies && { kind: thingKinds.supply, things: supplies }, fans && { kind: thingKinds.fan, things: fans }];
});
