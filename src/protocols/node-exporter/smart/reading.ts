import type { Health, Smart } from '../../drive.ts';

/** A script of prometheus-node-exporter-collectors, which writes the file of the same name. */
export type SmartCollector = 'smartmon' | 'nvme';

export interface DriveIdentity {
  readonly collector: SmartCollector;
  /** Where the collector has found the drive: `sda`, `nvme0` or `bus-0-megaraid-1`. It can change at a reboot. */
  readonly slot: string;
  /** The kernel's name. A drive behind a RAID controller has none. */
  readonly device?: string | undefined;
  readonly serial?: string | undefined;
  readonly wwn?: string | undefined;
  readonly model?: string | undefined;
}

/** What one collector has written about one drive. */
export interface Reading extends DriveIdentity {
  /** When the collector ran, by the host's clock. 0 if that is unknown. */
  readonly atMs: number;
  readonly isAsleep?: boolean;
  /** Absent if the drive has not reported its health. */
  readonly smart?: Smart | undefined;
}

export const hasIdentity = ({ serial, wwn }: DriveIdentity): boolean => (serial ?? wwn) !== undefined;

export const withAssessment = (hasPassed: boolean, { isExplained, ...health }: Health): Smart => ({
  ...health,
  hasPassed: hasPassed || isExplained,
});

/** A larger raw value packs several numbers, and the script has rounded it to seven digits. */
export const possibleValue = (value: number | undefined, max: number): number | undefined =>
  value !== undefined && value <= max ? value : undefined;

export const MAX_CELSIUS = 150;
