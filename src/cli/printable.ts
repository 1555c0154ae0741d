/** Replaces control characters and line breaks, so that foreign text cannot steer a terminal or leave a YAML comment. */
export const printable = (text: string): string => text.replaceAll(/[\p{Cc}\u2028\u2029]+/gu, ' ');
