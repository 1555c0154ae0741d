/** Adds the brackets that an IPv6 address needs before a port. Other hosts are returned unchanged. */
export const bracketIPv6 = (host: string): string => (host.includes(':') ? `[${host}]` : host);

/** Removes the brackets around an IPv6 address. Other hosts are returned unchanged. */
export const stripBrackets = (host: string): string => host.replace(/^\[|\]$/g, '');
