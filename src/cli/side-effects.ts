import { catchError } from '../base/lib/attempt.ts';
import { joinWithAnd } from '../base/lib/words.ts';
import type { Loader } from '../runner/open/load.ts';
import { SETTING_NAMES } from '../runner/open/parse/scenario-file.ts';
import type { Testcase } from '../runner/open/testcase.ts';
import { ScenarioError } from '../scenario/scenario-error.ts';
import { resolveSettings } from '../store/node/profiles.ts';

/** Lists the settings that `--loss` or `--set` has changed although no flag names them, and the flags that undo that. */
export function formatSideEffects(varied: Testcase, { loadTestcase }: Loader): string | undefined {
  const plain = catchError(ScenarioError, () => loadTestcase(varied.file));
  // The file may need a setting that a flag gives.
  if (plain instanceof ScenarioError) return undefined;
  const [now, before] = [readSettings(varied), readSettings(plain)];
  const names = SETTING_NAMES.filter(
    (name) => now[name] !== before[name] && varied.set?.[name] === undefined,
  );
  const changes = joinWithAnd(names.map((name) => `${name}=${now[name]}`));
  const flags = names.map((name) => `--set ${name}=${before[name]}`).join(' ');
  return names.length === 0 ? undefined : `${changes}; to undo that, add ${flags}`;
}

function readSettings({ build, seed }: Testcase): Readonly<Record<string, unknown>> {
  return { ...resolveSettings(build(seed)) };
}
