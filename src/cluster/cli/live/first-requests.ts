import { quote } from '../../../base/os/quote.ts';
import type { Configuration } from '../../server/configuration.ts';
import type { TokenSettings } from '../../server/tokens.ts';

/**
 * Returns the example `curl` commands that `cluster` prints at startup: write a key on one node, and read it
 * from another. They refer to `$ORRERY_TOKEN`, so that the token itself is never printed.
 */
export function formatFirstRequests(
  { tlsCert, tlsCa, token, tokenFile }: Pick<Configuration, 'tlsCert' | 'tlsCa'> & TokenSettings,
  [writeAddress, readAddress]: readonly [writeAddress: string, readAddress: string],
): readonly string[] {
  const scheme = tlsCert === undefined ? 'http' : 'https';
  const isOpen = (token ?? tokenFile) === undefined;
  const curl = [
    'curl',
    ...(tlsCa === undefined ? [] : [`--cacert ${quote(tlsCa)}`]),
    ...(isOpen ? [] : ['-H "authorization: Bearer $ORRERY_TOKEN"']),
  ].join(' ');
  return [
    ...(isOpen ? [] : ['export ORRERY_TOKEN  # the token of the cluster']),
    `${curl} -X PUT ${quote(`${scheme}://${writeAddress}/kv/greeting`)} -d '{"value":"hello"}'`,
    `${curl} ${quote(`${scheme}://${readAddress}/kv/greeting`)}`,
  ];
}
