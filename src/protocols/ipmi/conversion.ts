/** 0 unsigned, 1 one's complement, 2 two's complement. Format 3 means that the sensor has no analogue reading. */
export type AnalogFormat = 0 | 1 | 2;

const linearizations: readonly ((x: number) => number)[] = [
  (x) => x,
  Math.log,
  Math.log10,
  Math.log2,
  Math.exp,
  (x) => 10 ** x,
  (x) => 2 ** x,
  (x) => 1 / x,
  (x) => x * x,
  (x) => x ** 3,
  Math.sqrt,
  Math.cbrt,
];

/** From linearization code 70h up, the factors depend on the raw value and are fetched per reading (§35.5). */
export const isNonLinear = (linearization: number): boolean => linearization >= 0x70;

/** Factors to convert a raw sensor value (IPMI 2.0 §36.3): y = L[(M·x + B·10^K1)·10^K2]. */
export type ReadingFactors = Readonly<ReturnType<typeof decodeFactors>>;

/**
 * Decodes M, B and the exponents, and ignores tolerance and accuracy. Full sensor records (§43.1, bytes 25 to 30) and
 * Get Sensor Reading Factors use the same six bytes.
 */
export function decodeFactors(bytes: Buffer) {
  const [mLow, mHigh, bLow, bHigh, , exponents] = bytes as unknown as [number, number, number, number, number, number];
  return {
    m: signExtend(mLow | ((mHigh & 0xc0) << 2), 10),
    b: signExtend(bLow | ((bHigh & 0xc0) << 2), 10),
    /** K1 in the formula. */
    bExponent: signExtend(exponents & 0x0f, 4),
    /** K2 in the formula. */
    resultExponent: signExtend(exponents >> 4, 4),
  };
}

/**
 * Returns the value in the sensor's unit; undefined if the formula has no result, such as the logarithm of a negative
 * number.
 */
export function convertRaw(
  raw: number,
  format: AnalogFormat,
  factors: ReadingFactors,
  linearization: number,
): number | undefined {
  const { m, b, bExponent, resultExponent } = factors;
  const linear = scale(m * applyAnalogFormat(raw, format) + scale(b, bExponent), resultExponent);
  const linearize = isNonLinear(linearization) ? linearizations[0] : linearizations[linearization];
  const value = linearize?.(linear);
  return value !== undefined && Number.isFinite(value) ? value : undefined;
}

/** Divides for negative exponents, because multiplying by 10 ** -3 gives results such as 12.189000000000002. */
const scale = (value: number, exponent: number): number =>
  exponent < 0 ? value / 10 ** -exponent : value * 10 ** exponent;

function applyAnalogFormat(raw: number, format: AnalogFormat): number {
  if (format === 0 || raw < 0x80) return raw;
  return format === 1 ? raw - 0xff : raw - 0x100;
}

function signExtend(value: number, bits: number): number {
  return value >= 1 << (bits - 1) ? value - (1 << bits) : value;
}
