/** Value of the Authorization header for a user and a password (RFC 7617). */
export const basic = (user: string, password: string): string =>
  `Basic ${Buffer.from(`${user}:${password}`).toString('base64')}`;

/** Value of the Authorization header for a token (RFC 6750). */
export const bearer = (token: string): string => `Bearer ${token}`;

export type CredentialType = 'user or password' | 'token';

export const credentialTypeOf = (authorization: string): CredentialType =>
  authorization.startsWith('Bearer ') ? 'token' : 'user or password';

export const explainUnauthorized = (credentials: CredentialType | undefined): string =>
  credentials ? `it refuses the configured ${credentials} (401)` : 'it requires a user and a password (401)';
