import { testMeshDelivery } from '../../alerts/mesh-delivery.ts';
import { describeLab } from '../../support/labs/lab.ts';

describeLab('newest alertmanager', () => testMeshDelivery('newest alertmanager'));
