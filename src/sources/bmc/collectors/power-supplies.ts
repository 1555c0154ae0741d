import { emitKnown, gauge } from '../../../engine/metric.ts';
import { type BmcCollector, trackUnread } from '../target.ts';

const labels = ['member', 'psu', 'id'] as const;

/** The keys are properties of `PowerSupply`. */
const metrics = {
  isPresent: gauge('bmc_psu_present', { help: '1 if the power supply is present, 0 if not.', labels }),
  hasFailed: gauge('bmc_psu_failed', { help: '1 if the power supply reports a failure, 0 if not.', labels }),
  isFailurePredicted: gauge('bmc_psu_failure_predicted', {
    help: '1 if the power supply predicts a failure or reports a warning, 0 if not.',
    labels,
  }),
  isInputLost: gauge('bmc_psu_input_lost', {
    help: '1 if the power supply has no input voltage, 0 if it has.',
    labels,
  }),
  isInputOutOfRange: gauge('bmc_psu_input_out_of_range', {
    help: '1 if the input voltage is too low or too high, 0 if not.',
    labels,
  }),
  hasConfigurationError: gauge('bmc_psu_configuration_error', {
    help: '1 if the power supply does not match the other one or the board, 0 if it does.',
    labels,
  }),
  inputWatts: gauge('bmc_psu_input_power_watts', { help: 'Power that the supply draws from the mains.', labels }),
  outputWatts: gauge('bmc_psu_output_power_watts', { help: 'Power that the supply delivers to the server.', labels }),
  capacityWatts: gauge('bmc_psu_capacity_watts', { help: 'Maximum output power of the supply.', labels }),
  inputVolts: gauge('bmc_psu_input_volts', { help: 'Input voltage of the power supply.', labels }),
} as const;

export const powerSupplies: BmcCollector = {
  name: 'power-supplies',
  help: 'State of each power supply, and its power if the BMC reports it.',
  metrics: Object.values(metrics),
  entryKeys: { powerSupplies: ['id'] },
  async collect({ client: { bmc, member }, emit, reportItemError, reportUnread, signal }) {
    const unread = trackUnread(reportUnread);
    const supplies = await bmc.powerSupplies(signal, reportItemError, unread.report);
    for (const supply of supplies) {
      const labelValues = { member, psu: supply.name, id: supply.id };
      for (const [property, metric] of Object.entries(metrics))
        emitKnown(emit, metric, labelValues, supply[property as keyof typeof metrics]);
    }
    return { powerSupplies: supplies, unreadSupplies: unread.names };
  },
};
