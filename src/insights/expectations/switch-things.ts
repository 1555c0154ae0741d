import { switchFacts } from '../../sources/switch/facts.ts';
import { listThings } from './things.ts';

/** Maps the kind of a switch part to the kind of its expected thing. */
export const thingKinds = { supply: 'power_supply', fan: 'fan' } as const;

/** Installed power supplies and fans. An empty slot is only missing if it was used before. */
export const switchThings = listThings(switchFacts, ({ parts }) => {
  const ofKind = (kind: 'supply' | 'fan') =>
    parts?.filter((part) => part.kind === kind && part.health !== 'absent').map(({ name }) => ({ name }));
  const [supplies, fans] = [ofKind('supply'), ofKind('fan')];
  return [supplies && { kind: thingKinds.supply, things: supplies }, fans && { kind: thingKinds.fan, things: fans }];
});
