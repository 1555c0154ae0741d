import { job } from '../kit/shared.ts';

/** Selected instances, and the anycast addresses, which belong to no instance. */
export const selected = `${job}, name=~"$name|[0-9a-f:.]+"`;

/** Labels that identify a server. They include the role, because an instance can be authoritative and a resolver. */
export const SERVER = 'project, name, member, role';

/** Aggregates a family by server and `question`, a new label that contains the tested zone or name. */
export const perQuestion = (family: string, ...labels: readonly string[]): string =>
  `max by (${SERVER}, question) (label_join(${family}{${selected}}, "question", "", ${labels.map((label) => `"${label}"`).join(', ')}))`;
