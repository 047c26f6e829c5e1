import { isNode, isPair, visit } from 'yaml';
import { interpolate } from '../../../base/lib/interpolate.ts';
import type { InputBudget } from '../../../base/lib/limits.ts';
import { badInput } from '../../../base/os/user-error.ts';
import { parseYaml, toValue } from '../../../sim/scenario/file/parse-yaml.ts';
import type { Folder } from '../folder.ts';
import { isIgnored } from '../ignored-files.ts';
import { createStandIns, listLabelled, listRandomWords } from '../stand-ins.ts';
import { listReferences, type Variables } from '../variables.ts';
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
 * @throws UserError, LimitError
 */
export function parseComposeFile(
  project: Folder,
  file: string,
  scope: Variables,
  onUnset: (name: string) => string,
  budget: InputBudget,
): ComposeFile {
  const fill = (value: unknown, path: FieldPath): unknown => {
    if (Array.isArray(value)) return value.map((item) => fill(item, path));
    if (isFields(value)) return mapFields(value, (item, key) => fill(item, [...path, key]));
    const form = path.slice(2).some((key) => COPIED_FIELDS.includes(key)) ? 'shown' : 'value';
    if (typeof value !== 'string') return value;
    // Unlike the other placeholders, this one has no escape.
    const [name] = form === 'shown' ? listReferences(value) : [];
    if (name !== undefined)
      throw badInput(
        `${file}: ${path.join('.')} has the text \${envFile.${name}}, which a scenario would fill in; move it to an env_file`,
      );
    return interpolate(
      form === 'shown' ? hide(value) : value,
      (other) => scope.get(other)?.[form],
      onUnset,
      budget.expansion,
    );
  };
  if (!project.hasFile(file)) throw badInput(`${file}: no such compose file; correct the path that names it`);
  const text = budget.addFile(project.read(file)).replaceAll('\r\n', '\n');
  const hide = createStandIns(
    isIgnored(project, file) ? [...listLabelled(text), ...listRandomWords(text)] : [],
  );
  const { document, problem } = parseYaml(text, { merge: true, intAsBigInt: true }, budget);
  const refuse = (message: string): Error => badInput(`${file}: ${message}; correct the file`);
  if (problem !== undefined) throw refuse(problem);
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
  let content: unknown;
  try {
    content = toValue(document);
  } catch (error) {
    // An alias is merged though it is no map.
    throw refuse((error as Error).message);
  }
  return { fields: toFields(fill(content, [])), resets };
}
