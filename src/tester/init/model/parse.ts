import { isNode, isPair, visit } from 'yaml';
import type { InputBudget } from '../../../base/lib/limits.ts';
import { badInput } from '../../../base/os/user-error.ts';
import { parseYaml, toValue } from '../../../scenario/yaml/parse-yaml.ts';
import { interpolate } from '../../services/load/interpolate.ts';
import type { Folder } from '../folder.ts';
import { isIgnored } from '../ignored-files.ts';
import { createOriginRule, listSettings, type Setting, withoutReferences } from '../origin-rule.ts';
import { createStandIns } from '../stand-ins.ts';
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
/** Variables refer to the hosts and folders that these fields name. */
const NAMING_FIELDS = ['image', 'hostname', 'container_name', 'networks', 'links', 'volumes', 'working_dir'];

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
    const form = isCopied(path) ? 'shown' : 'value';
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
  const hide = createStandIns(isIgnored(project, file) ? listSecrets(project, content) : []);
  return { fields: toFields(fill(content, [])), resets };
}

function isCopied(path: FieldPath): boolean {
  return path.slice(2).some((key) => COPIED_FIELDS.includes(key));
}

function listSecrets(project: Folder, content: unknown): readonly string[] {
  const lines: string[] = [];
  const settings: Setting[] = [];
  const names = Object.keys(toFields(toFields(content)['services']));
  const collect = (value: unknown, path: FieldPath, name: string): void => {
    if (Array.isArray(value))
      for (const [at, item] of value.entries()) collect(item, path, `${value[at - 1]}`);
    else if (isFields(value))
      for (const [key, item] of Object.entries(value)) collect(item, [...path, key], key);
    else if (typeof value === 'string' && isCopied(path)) {
      lines.push(`${name}="${value}"`);
      settings.push(...toSettings(withoutReferences(value), path.slice(2), name));
    } else if (NAMING_FIELDS.includes(path[2] ?? '')) names.push(`${value}`);
  };
  collect(content, [], '');
  return createOriginRule(project, { known: names.join(' ') }).listSecrets(lines.join('\n'), settings);
}

/** @param name the key of the text, or the item before it in a list */
function toSettings(text: string, path: FieldPath, name: string): readonly Setting[] {
  const at = path.findIndex((key) => key === 'environment' || key === 'args');
  if (at === path.length - 1) return [[text.replace(/=.*/s, ''), text.replace(/^[^=]*=?/, '')]];
  if (at !== -1 || (name === 'content' && /^\S+\s*$/.test(text))) return [[name, text.trim()]];
  return [
    ...listSettings(text),
    ...(/^-\S+ [^-]/.test(`${name} ${text}`) ? listSettings(`${name} "${text}"`) : []),
  ];
}
