import { describeError } from '../../engine/errors.ts';
import { print } from '../print.ts';
import { printable } from '../printable.ts';
import type { Prompt } from './prompt.ts';
import { parseSites, type Site } from './sites.ts';

const NONE = 'none';

/** At a terminal, a wrong answer is asked for again. */
export async function askForSites(prompt: Prompt): Promise<readonly Site[]> {
  for (;;) {
    const answer = await prompt.ask(
      'Websites to monitor, such as www.example.net (separate several with spaces)',
      NONE,
    );
    if (/^(none|no?)$/i.test(answer)) return [];
    try {
      // An older script can have a line to spare, such as `y` or a password, which must not become a site.
      if (!/[.:]/.test(answer)) throw new Error('enter a full host name, or a URL such as http://nas');
      return parseSites([answer]);
    } catch (error) {
      print(
        prompt.isInteractive
          ? `  ${printable(describeError(error))}`
          : '  That is not a list of websites, so none were added.',
      );
      if (!prompt.isInteractive) return [];
    }
  }
}
