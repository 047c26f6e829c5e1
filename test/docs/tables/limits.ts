import { MAX_NODES } from '../../../src/cluster/cli/live/configure.ts';
import { toKebabCase } from '../../../src/cluster/server/configuration.ts';
import { LIMITS } from '../../../src/cluster/server/limits.ts';
import { NODE_SETTINGS, type NodeSetting } from '../../../src/cluster/server/node-settings.ts';
import { code, plain, table } from './table.ts';

const number = (value: number): string => value.toLocaleString('en').replaceAll(',', ' ');

/** Limits of the store: what is limited, the limit, its flag, and the answer beyond it. */
export function storeLimits(): string {
  return table(
    ['what', 'at most', 'changed by', 'if exceeded'],
    [
      ['a key', `${number(LIMITS.keyBytes)} bytes in UTF-8`, '', '414'],
      ['a value, as JSON', ...flag('maxValueBytes', 'bytes'), '413'],
      ['levels of arrays and objects in a value', number(LIMITS.valueDepth), '', '400'],
      ['keys that one request reads', number(LIMITS.keysPerRequest), '', '400'],
      ['URL and headers of a request, with those keys', `${number(LIMITS.headBytes)} bytes`, '', '431'],
      ['keys on a page of a list', number(LIMITS.keysPerPage), '', '400'],
      ['keys and locks of a transaction', number(LIMITS.keysPerTransaction), '', '400'],
      ['values of a transaction together', `${number(LIMITS.transactionBytes)} bytes`, '', '413'],
      ['the value of a lock', `${number(LIMITS.lockValueBytes)} bytes`, '', '413'],
      [
        'the lease of a lock',
        `${number(LIMITS.leaseMs)} ms (a day); at least ${LIMITS.minLeaseMs}`,
        '',
        '400',
      ],
      ['clients that watch keys at one node', number(LIMITS.watchers), '', '503'],
      [code('ttl_ms'), `${number(LIMITS.ttlMs)} (ten years)`, '', '400'],
      [code('timeout_ms'), number(LIMITS.timeoutMs), '', '400'],
      ['time that a client may take to send a request', ...flag('requestTimeoutMs', 'ms'), 'disconnected'],
      ['all data of a node', ...flag('maxMemory'), '507'],
      ['replicas of a key', ...flag('replicas'), 'refused at the start'],
      [`nodes that ${code('cluster')} starts`, number(MAX_NODES), '', 'refused at the start'],
    ],
  );
}

/** The default of a setting with its range, and its flag. */
function flag(name: keyof typeof NODE_SETTINGS, unit = ''): readonly [limit: string, flag: string] {
  const { type, defaultValue, defaultText }: NodeSetting = NODE_SETTINGS[name];
  const usual = typeof defaultValue === 'number' ? `${number(defaultValue)} ${unit}` : (defaultText ?? '3');
  return [plain(usual), `${code(`--${toKebabCase(name)}`)}: ${plain(type.allowed)}`];
}
