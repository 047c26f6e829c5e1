import { isUserError } from '../../../runner/open/internal-error.ts';
import { simulate } from '../../../runner/run/simulate.ts';
import { dropSnapshots } from '../../../runner/run/snapshots.ts';
import { TracerError } from '../../../systems/sandbox/tracer-error.ts';
import type { ClusterScript, SplitCluster } from '../../init/entry.ts';
import { prepareTestcase } from '../../load.ts';

/** Runs a start script on one simulated host, as if its scenario were in `file`. */
export function runStartScript(file: string, script: ClusterScript): SplitCluster {
  const printed: string[] = [];
  try {
    const { build, seed } = prepareTestcase({ file, text: script.text });
    const scenario = build(seed);
    try {
      simulate(scenario, {
        onRareEvent(event) {
          if (event.kind === 'noted' && event.note.kind === 'said') printed.push(event.note.text);
        },
      });
    } finally {
      dropSnapshots(scenario);
    }
  } catch (error) {
    if (!isUserError(error) || error instanceof TracerError) throw error;
    return { draft: undefined, remarks: error.message.split('\n') };
  }
  return script.split(printed);
}
