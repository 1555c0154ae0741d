import { oneOf } from '../framework/pattern.ts';

/**
 * States of discrete sensors that indicate a fault when asserted (IPMI 2.0 tables 42-2 and 42-3). Power supplies,
 * drives, memory and processors have their own checks, so only their unambiguous fault states are listed.
 */
export const faultStates = oneOf(
  ...['ierr', 'thermal_trip', 'frb1_bist_failure', 'frb2_hang_in_post', 'frb3_startup_failure'],
  ...['smbios_uncorrectable_error', 'uncorrectable_machine_check', 'uncorrectable_ecc', 'parity', 'scrub_failed'],
  ...['correctable_ecc_limit_reached', 'critical_overtemperature', 'redundancy_lost', 'insufficient_resources'],
  ...['pci_perr', 'pci_serr', 'bus_uncorrectable_error', 'bus_fatal_error', 'fatal_nmi', 'front_panel_nmi'],
  ...['software_nmi', 'io_channel_check_nmi', 'bus_timeout', 'eisa_fail_safe_timeout'],
  ...['undetermined_hardware_failure', 'fault_status', 'critical_stop_during_os_load', 'run_time_critical_stop'],
  ...['ac_lost', 'soft_power_control_failure', 'general_chassis_intrusion', 'drive_bay_intrusion'],
  ...['io_card_area_intrusion', 'processor_area_intrusion', 'fan_area_intrusion', 'critical_from_less_severe'],
  ...['critical_from_nonrecoverable', 'nonrecoverable_from_less_severe', 'nonrecoverable', 'battery_failed'],
  ...['battery_low', 'limit_exceeded', 'sensor_failure', 'fru_failure', 'controller_offline', 'controller_unavailable'],
  ...['post_error', 'post_hang', 'predictive_failure_asserted', 'performance_lags', 'degraded', 'install_error'],
  ...['noncritical_from_.+', 'redundancy_degraded', 'nonredundant_from_.+', 'degraded_from_.+', 'unauthorized_dock'],
  ...['bus_correctable_error', 'bus_degraded', 'timer_expired', 'power_down', 'agent_not_responding'],
  ...['sensor_access_degraded', 'controller_access_degraded'],
);

/**
 * These states are faults only on sensors that do not report presence. Other checks cover the sensors that do, such
 * as those of power supplies and processors.
 */
export const faultStatesWithoutPresence = oneOf(
  'failure_detected',
  'configuration_error',
  'predictive_failure',
  'input_(lost|out_of_range).*',
);

/** Faults on a watchdog. On other sensors, these states only say why the server has started. */
export const faultStatesIfUnhealthy = oneOf('hard_reset', 'power_cycle');

/** States with a severity that stay asserted on healthy servers, or that no repair ends. They are only information. */
export const noticeStates = oneOf(
  ...['lan_leash_lost', '.+_violation', '.+_logging_disabled', 'sel_full', 'sel_almost_full'],
  ...['no_bootable_media', 'pxe_server_not_found', 'invalid_boot_sector'],
);

export const isFaultState = (
  state: string,
  { isUnhealthy = false, reportsPresence }: { readonly isUnhealthy?: boolean; readonly reportsPresence: boolean },
): boolean =>
  faultStates.matches(state) ||
  (!reportsPresence && faultStatesWithoutPresence.matches(state)) ||
  (isUnhealthy && faultStatesIfUnhealthy.matches(state));
