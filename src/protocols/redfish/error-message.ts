import { plainText, systemMessage } from '../../engine/plain-text.ts';
import { isObject, objectIn, objectsIn } from '../json.ts';
import { type Resource, textOf } from './resource.ts';

/**
 * Returns the BMC's own explanation in an error response (DSP0266 §8.6), as one line. Skips a text that repeats one of
 * the `secrets`, because the words around a masked secret can still give it away.
 */
export function errorMessageOf(body: Buffer, secrets: readonly string[]): string | undefined {
  const response = parse(body);
  const error = objectIn(response, 'error');
  // OpenBMC also puts the details at the top level.
  const [details = {}] = [error, response].flatMap((parent) => objectsIn(parent, '@Message.ExtendedInfo'));
  const hasSecret = (text: string) =>
    secrets.some((secret) => text.includes(secret) || plainText(text, text.length).includes(secret));
  const texts = [textOf(details, 'Message'), textOf(details, 'MessageId'), textOf(error, 'message')];
  const message = texts.find((text) => text !== undefined && !hasSecret(text));
  return message && systemMessage(message);
}

function parse(body: Buffer): Resource {
  try {
    const value: unknown = JSON.parse(body.toString('utf8'));
    return isObject(value) ? value : {};
  } catch {
    // A web page or an empty body has no message.
    return {};
  }
}
