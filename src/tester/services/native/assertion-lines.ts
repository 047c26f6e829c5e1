/**
 * Reads the assertions of a program in any language: the JSON lines that Antithesis' SDKs write to the file
 * `$ANTITHESIS_SDK_LOCAL_OUTPUT`. Source: antithesis.com/docs/using_antithesis/sdk/fallback. The library writes
 * the same lines, and adds the types `eventually` and `settles`.
 */
import * as v from 'valibot';
import { toGoal } from '../../../scenario/goal.ts';
import { CustomProtocolError, NEVER_TRUE } from '../../../systems/sandbox/custom-protocol-error.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { PROJECT_MOUNT } from './project.ts';

const assertionSchema = v.object({
  assert_type: v.picklist(['always', 'sometimes', 'reachability', 'eventually', 'settles']),
  /** For `settles`: which promise it is, and whether the program exits with it pending. */
  id: v.optional(v.unknown()),
  is_abandoned: v.optional(v.boolean()),
  message: v.string(),
  condition: v.boolean(),
  /** False if the line only declares the assertion. */
  hit: v.optional(v.boolean(), true),
  /** For `reachability`, false means that the line must never be reached. */
  must_hit: v.optional(v.boolean(), true),
  location: v.nullish(v.object({ file: v.nullish(v.string()), begin_line: v.nullish(v.number()) })),
});
/** Other lines, such as the SDK's version and the program's own events, have other keys. */
const lineSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.looseObject({ antithesis_assert: v.optional(assertionSchema) }),
);

const EXAMPLE = '{"antithesis_assert":{"assert_type":"always","message":"stock is left","condition":true}}';

export class AssertionLines {
  readonly #kernel: Kernel;
  /** How many `eventually` conditions have not been true yet, by the message of their failure. */
  readonly #open = new Map<string, { readonly count: number; readonly place: string }>();
  /** The `always` assertions that some run must reach. */
  readonly #declared = new Set<string>();
  /** For each pending promise, what reports that it has settled. */
  readonly #promises = new Map<unknown, (() => void) | undefined>();

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  /** @throws CustomProtocolError for a malformed line, which would otherwise pass unchecked */
  add(line: string): void {
    if (line.trim() === '') return;
    const result = v.safeParse(lineSchema, line);
    if (!result.success) {
      const [issue] = result.issues;
      const problem = `${v.getDotPath(issue) ?? 'line'}: ${issue.message}`;
      throw new CustomProtocolError(
        `it wrote an invalid assertion (${problem}): ${line.slice(0, 200)}\nA line looks like ${EXAMPLE}`,
      );
    }
    if (result.output.antithesis_assert !== undefined) this.#record(result.output.antithesis_assert);
  }

  pollEventually(): Error | undefined {
    const [first] = this.#open;
    if (first === undefined) return undefined;
    const [failure, { place }] = first;
    return new CustomProtocolError(failure, { kind: 'liveness', place });
  }

  #record(assertion: v.InferOutput<typeof assertionSchema>): void {
    const { assert_type: type, message: claim, condition, hit, must_hit, location } = assertion;
    const kernel = this.#kernel;
    const file = location?.file?.replace(`${PROJECT_MOUNT}/`, '');
    const place = file ? [file, location?.begin_line].filter(Boolean).join(':') : kernel.hostName;
    if (type === 'settles') {
      if (assertion.is_abandoned) return kernel.monitor?.onIdleExit(kernel.host);
      if (!condition)
        return void this.#promises.set(assertion.id, kernel.monitor?.expectSettled(kernel.host, place));
      this.#promises.get(assertion.id)?.();
      this.#promises.delete(assertion.id);
      kernel.recordOnce({ kind: 'claim-held', claim });
    } else if (type === 'eventually') {
      const failure = `eventually ${claim}: ${NEVER_TRUE} (${place})`;
      const count = (this.#open.get(failure)?.count ?? 0) + (condition ? -1 : 1);
      if (count > 0) this.#open.set(failure, { count, place });
      else this.#open.delete(failure);
    } else if (type === 'sometimes' || (type === 'reachability' && must_hit)) {
      const goal = toGoal(claim);
      const isReached = hit && (condition || type === 'reachability');
      kernel.recordOnce({ kind: isReached ? 'goal-reached' : 'goal-declared', goal });
    } else if (!hit) {
      if (!must_hit) return;
      this.#declared.add(claim);
      kernel.recordOnce({ kind: 'goal-declared', goal: toGoal(claim) });
    } else {
      if (this.#declared.has(claim)) kernel.recordOnce({ kind: 'goal-reached', goal: toGoal(claim) });
      const holds = type === 'always' && condition;
      kernel.recordOnce(holds ? { kind: 'claim-held', claim } : { kind: 'claim-failed', claim, place });
    }
  }
}
