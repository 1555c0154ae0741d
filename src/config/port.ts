/** Whether an address has no port or a valid one. */
export const hasValidPort = (address: string): boolean => {
  const port = /:(\d+)\/?$/.exec(address)?.[1];
  return port === undefined || Number(port) <= 65_535;
};

export const invalidPortMessage = 'the port is out of range: use 1 to 65535';
