import { tryParseJson } from '../../base/lib/json.ts';
import { badUsage } from '../../base/os/user-error.ts';
import { isScenarioChange, type ScenarioChange } from '../../runner/report/recording/change.ts';

/**
 * Parses the JSON of `play --change`: one entry of a scenario's `faults`, or an array of them. Each must have
 * a tick, `at`, and no `number`, which is assigned later. The scenario reader validates the other fields.
 * @throws UserError
 */
export function parseChanges(text: string): readonly ScenarioChange[] {
  const parsed = tryParseJson(text);
  const changes: readonly unknown[] = Array.isArray(parsed) ? parsed : [parsed];
  if (changes.every(isScenarioChange)) return changes;
  throw badUsage(
    `--change is '${text}'; allowed: faults as JSON, each with "at" and without "number", such as '{"at":40,"crash":"n3"}'`,
  );
}
