import { LATEST_RELEASE } from '../../released/releases.ts';
import { testUpgrades } from '../../released/upgrades.ts';

testUpgrades((release) => release === LATEST_RELEASE);
