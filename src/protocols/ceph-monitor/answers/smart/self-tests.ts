import { type JsonObject, numberIn, objectIn, objectsIn } from '../../../json.ts';

interface SelfTest {
  readonly type: number;
  readonly hasPassed: boolean;
  readonly hasFailed: boolean;
}

/** The same number in ATA, NVMe and SCSI. */
const EXTENDED = 2;
/** Higher types are reserved or the vendor's. Their entries are often garbage, as on the Intel 320. */
const LAST_STANDARD_TYPE = 4;
const SCSI_LOG_LENGTH = 20;

/** A failure counts until a later test of its type, or an extended one, passes. */
export function hasFailedSelfTest(sample: JsonObject): boolean {
  const passedTypes = new Set<number>();
  for (const { hasFailed, hasPassed, type } of listSelfTests(sample)) {
    if (type > LAST_STANDARD_TYPE) continue;
    if (hasFailed && !passedTypes.has(type) && !passedTypes.has(EXTENDED)) return true;
    if (hasPassed) passedTypes.add(type);
  }
  return false;
}

/** The newest first. The masks remove the bit for a test in the foreground. */
function* listSelfTests(sample: JsonObject): Generator<SelfTest> {
  const codeAt = (row: JsonObject, key: string) => numberIn(objectIn(row, key), 'value') ?? -1;
  const ata = objectIn(sample, 'ata_smart_self_test_log');
  for (const row of ['extended', 'standard'].flatMap((log) => objectsIn(objectIn(ata, log), 'table')))
    yield toSelfTest(codeAt(row, 'type') & 0x7f, codeAt(row, 'status') >> 4, [3, 4, 5, 6, 7, 8]);
  for (const row of objectsIn(objectIn(sample, 'nvme_self_test_log'), 'table'))
    yield toSelfTest(codeAt(row, 'self_test_code'), codeAt(row, 'self_test_result'), [5, 6, 7]);
  for (let index = 0; index < SCSI_LOG_LENGTH; index++) {
    const row = objectIn(sample, `scsi_self_test_${index}`);
    yield toSelfTest(codeAt(row, 'code') & 3, codeAt(row, 'result'), [3, 4, 5, 6, 7]);
  }
}

/** @param failures the results that smartctl counts as errors. With the others, a test was aborted or still runs. */
const toSelfTest = (type: number, result: number, failures: readonly number[]): SelfTest => ({
  type,
  hasPassed: result === 0,
  hasFailed: failures.includes(result),
});
