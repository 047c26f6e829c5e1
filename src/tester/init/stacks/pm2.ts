import { withinLimits } from '../../../base/os/user-error.ts';
import { parseYaml, toValue } from '../../../scenario/yaml/parse-yaml.ts';
import type { Folder } from '../folder.ts';
import { toFields, toList, toText } from '../model/fields.ts';
import { joinWords } from '../shell-line.ts';

/** Returns the line that a call of pm2 runs, with the variables of its ecosystem file, if it names one. */
export function readEcosystem(call: string, folder: Folder): string | undefined {
  const file = /\S+\.(json|ya?ml|config\.[cm]?js)\b/.exec(call)?.[0];
  if (file === undefined || !/\bpm2/.test(call)) return undefined;
  // No code of the project is run, but an object of literals is YAML too.
  const text = folder
    .read(file)
    .replace(/(^|\s)\/\/.*|(^|\s)\/\*[\s\S]*?\*\//g, '')
    .replace(/^\s*(module\.exports\s*=|export default)|;\s*$/g, '');
  const { document } = withinLimits(file, () => parseYaml(text));
  const content: unknown = document.errors.length > 0 || /process\.|[(`]/.test(text) ? {} : toValue(document);
  const [app, ...others] = toList(toFields(content)['apps'] ?? content).map(toFields);
  if (app?.['script'] === undefined || others.length > 0 || 'cwd' in app)
    return call.replace(/\bpm2 /, 'pm2-runtime ').replace(' --no-daemon', '');
  const { script, env, args, node_args } = app;
  const variables = { ...toFields(env), ...toFields(app[`env_${/--env[ =](\w+)/.exec(call)?.[1]}`]) };
  return [
    ...Object.entries(variables).map(([name, value]) => `${name}=${joinWords([toText(value)])}`),
    ...(/[./]/.test(toText(script)) ? ['node', ...toList(node_args)] : []),
    script,
    ...toList(args),
  ].join(' ');
}
