/** Generates the flags of `serve` and `cluster` from the table of settings in `cluster/server/node-settings.ts`. */
import type { Argv, Options } from 'yargs';
import { joinWithOr } from '../../../base/lib/words.ts';
import { textFlag } from '../../../cli/flags.ts';
import type { GlobalFlags } from '../../../cli/product.ts';
import { toKebabCase } from '../../server/configuration.ts';
import { NODE_SETTINGS, type NodeSetting } from '../../server/node-settings.ts';
import { BOOLEAN_TYPE } from '../../server/value-types.ts';

/**
 * Declares the flags shared by `serve` and `cluster`: settings without a scope, and those of scope `own`,
 * where each node gets its own value. Values are validated later, in `live/configure.ts`.
 */
export const declareNodeFlags = (parser: Argv<GlobalFlags>) =>
  declareSettings(parser, (scope) => scope === undefined || scope === 'own').option(
    'config',
    textFlag('YAML or JSON file with settings; flags and ORRERY_… override it'),
  );

/** Declares the flags that only `serve` accepts. */
export const declareServeFlags = (parser: Argv<GlobalFlags>) =>
  declareSettings(parser, (scope) => scope === 'serve');

function declareSettings(
  parser: Argv<GlobalFlags>,
  isIncluded: (scope: NodeSetting['scope']) => boolean,
): Argv<GlobalFlags> {
  const settings = Object.entries<NodeSetting>(NODE_SETTINGS).filter(([, { scope }]) => isIncluded(scope));
  return settings.reduce(
    (declaration, [name, setting]) => declaration.option(toKebabCase(name), toFlag(setting)),
    parser,
  );
}

function toFlag({ type, help, defaultValue, defaultText }: NodeSetting): Options {
  if (type === BOOLEAN_TYPE) return { type: 'boolean', describe: help };
  const describe = type.choices === undefined ? help : `${help}: ${joinWithOr(type.choices)}`;
  const isDefaultPrintable = typeof defaultValue === 'string' || typeof defaultValue === 'number';
  return textFlag(describe, defaultText ?? (isDefaultPrintable ? String(defaultValue) : undefined));
}
