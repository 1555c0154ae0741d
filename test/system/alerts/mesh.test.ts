import { testMeshDelivery } from '../../alerts/mesh-delivery.ts';
import { describeLab } from '../../support/labs/lab.ts';

describeLab('alertmanager', () => testMeshDelivery('alertmanager'));
