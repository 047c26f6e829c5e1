import { type FlowRequest, listVariants } from './flow.ts';
import { requireNamed } from './steps.ts';

const LETTERS = 'xyzabcdefghijklmnopqrstuvw0123456789';

/**
 * Returns a request with another first letter in some text fields. Its length stays.
 * @param fields their names, with commas between them
 * @param variant from 1; chooses the letter
 */
export function varyRequest(request: FlowRequest, fields: string, variant = 1): FlowRequest {
  const variants = listVariants(request);
  const letters = request.bytes.split('');
  for (const field of fields.split(',')) {
    const { bytes } = requireNamed(variants.get(field), 'field');
    const at = letters.findIndex((_, index) => request.bytes[index] !== bytes[index]);
    letters[at] = requireNamed(
      LETTERS.replace(request.bytes.charAt(at).toLowerCase(), '')[variant - 1],
      'variant',
    );
  }
  return { ...request, bytes: letters.join('') };
}
