import { isNode, isPair, parseDocument, visit } from 'yaml';
import { interpolate } from '../../../base/lib/interpolate.ts';
import { badInput } from '../../../base/os/user-error.ts';
import type { Folder } from '../folder.ts';
import type { Variables } from '../variables.ts';
import { type Fields, isFields, mapFields, toFields } from './fields.ts';
import type { FieldPath } from './merge.ts';

export interface ComposeFile {
  readonly fields: Fields;
  readonly resets: readonly FieldPath[];
}

/** The texts of these fields are copied to a scenario, so they get no secret. */
const COPIED_FIELDS = [
  'environment',
  'command',
  'entrypoint',
  'test',
  'args',
  'content',
  'dockerfile_inline',
];

/**
 * Parses and interpolates one file.
 * @throws UserError
 */
export function parseComposeFile(
  project: Folder,
  file: string,
  scope: Variables,
  onUnset: (name: string) => string,
): ComposeFile {
  const fill = (value: unknown, path: FieldPath): unknown => {
    if (Array.isArray(value)) return value.map((item) => fill(item, path));
    if (isFields(value)) return mapFields(value, (item, key) => fill(item, [...path, key]));
    const form = path.slice(2).some((key) => COPIED_FIELDS.includes(key)) ? 'shown' : 'value';
    return typeof value === 'string' ? interpolate(value, (name) => scope.get(name)?.[form], onUnset) : value;
  };
  if (!project.hasFile(file)) throw badInput(`${file}: no such compose file; correct the path that names it`);
  const document = parseDocument(project.read(file).replace(/\r\n?/g, '\n'), {
    merge: true,
    intAsBigInt: true,
    logLevel: 'error',
  });
  // The rest of the message quotes the file, which may hold secrets.
  const refuse = ({ message }: Error): Error =>
    badInput(`${file}: ${message.split(/:?\n/)[0]}; correct the file`);
  if (document.errors[0] !== undefined) throw refuse(document.errors[0]);
  const resets: FieldPath[] = [];
  visit(document, {
    Pair(_, pair, ancestors) {
      const tag = isNode(pair.value) ? pair.value.tag : undefined;
      if (tag === '!reset' || tag === '!override')
        resets.push([...ancestors, pair].filter(isPair).map(({ key }) => String(key)));
      return tag === '!reset' ? visit.REMOVE : undefined;
    },
    Scalar(_, scalar) {
      // Compose reads these as YAML 1.1 does.
      if (scalar.type === 'PLAIN' && /^0[0-7]+$/.test(scalar.source ?? ''))
        scalar.value = BigInt(`0o${scalar.source}`);
      if (scalar.type === 'PLAIN' && /^[1-9]\d*(_\d+)+$/.test(scalar.source ?? ''))
        scalar.value = scalar.source?.replaceAll('_', '');
      if (typeof scalar.value === 'bigint') scalar.value = `${scalar.value}`;
    },
  });
  try {
    return { fields: toFields(fill(document.toJS({ maxAliasCount: 10_000 }), [])), resets };
  } catch (error) {
    // An alias has no anchor, contains itself, or is merged though it is no map.
    throw refuse(error as Error);
  }
}
