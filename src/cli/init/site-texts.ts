import { isIP } from 'node:net';
import { enumerate } from '../../checks/framework/finding.ts';
import { withoutDefaultProject } from '../../checks/framework/lone-project.ts';
import { bracketIPv6, stripBrackets } from '../../engine/brackets.ts';
import { partsOfUrl } from '../../sources/probes/config.ts';
import type { Route, SiteTrial } from './locate-site.ts';

export const placeOf = ({ address = '', url }: Route): string =>
  `${bracketIPv6(address)}:${partsOfUrl({ url: url.origin }).port}`;

export const ownersOf = ({ instances }: Route): string =>
  enumerate(instances.map(withoutDefaultProject)) || 'the cluster';

const MAX_GUESSES = 3;

const describeGuess = (guess: Route): string =>
  `${ownersOf(guess)} (then use the probe { url: "${guess.url.origin}${guess.url.pathname}", address: "${guess.address}" })`;

export function describeResult(name: string, { guesses, isProven, publicRoute, route }: SiteTrial): readonly string[] {
  const { address, instances, result } = route;
  const { failure, status } = publicRoute?.result ?? result;
  const lines = [failure ? `! ${name} ${failure.reason}.` : `✓ ${name} returns ${status}.`];
  if (publicRoute) lines.push(`It is served by ${ownersOf(route)}. A second probe goes straight to ${placeOf(route)}.`);
  else if (address)
    lines.push(
      `It is served by ${ownersOf(route)}. The probe goes straight to ${placeOf(route)}, because the name doesn't work from this host. It does not test DNS or your router.`,
    );
  else if (instances.length > 0 && !isProven && status !== undefined && !isIP(stripBrackets(route.url.hostname)))
    lines.push(
      `The answer is from ${ownersOf(route)}, which answers every host name alike. Check the spelling, or the probe may only test its default site.`,
    );
  else if (instances.length > 0) lines.push(`It is served by ${ownersOf(route)}.`);
  else if (guesses.length > 0)
    lines.push(`It may be behind ${guesses.slice(0, MAX_GUESSES).map(describeGuess).join(' or ')}.`);
  else
    lines.push('init found no published port that serves it, so rackwatch cannot name the instance if the site fails.');
  if (failure?.step === 'certificate')
    lines.push(
      'If the certificate is self-signed or from your own CA, set `server_fingerprint` or `ca_file` for its probe.',
    );
  if (failure) lines.push('The probe was added anyway, and will report an outage until the site works.');
  return lines.map((line, index) => (index === 0 ? line : `  ${line}`));
}
