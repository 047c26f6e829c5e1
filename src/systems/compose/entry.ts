/** The entry of `compose.cjs`. It is a bundle of its own, so that no other command loads its parsers. */

import { must } from '../../base/lib/assert.ts';
import { quotePath } from '../../base/os/quote.ts';
import { badInput, withinLimits } from '../../base/os/user-error.ts';
import { ProgramError } from '../native/program-error.ts';
import { NO_COMMAND } from './application.ts';
import { correctDraft, LOCAL_HOSTS } from './corrections.ts';
import { chooseFreeName, type Draft } from './draft.ts';
import { type EqualServices, findEqualServices } from './equal-services.ts';
import { Folder } from './folder.ts';
import { type FirstClient, formatScenario } from './format.ts';
import { listDevelopmentFiles } from './model/load.ts';
import type { ObservedStart } from './observed-start.ts';
import { readProject, type ShellVariables } from './read-project.ts';
import { withStartOrder } from './start-order.ts';

export interface DraftedScenario {
  readonly text: string;
  /** Like `text`, but its client also calls the application by the names of a developer's machine. */
  readonly probeText: string;
  /** Shell commands that install or build the project, and have not been run yet. */
  readonly missingSteps: readonly string[];
  /** The services whose commands the user must write. */
  readonly incomplete: readonly string[];
  readonly client: FirstClient;
  /** The command of the tests that a comment offers as a client. */
  readonly apiTests: string | undefined;
  /** Like `text`, with those tests as its client. */
  readonly testsText: string;
  readonly equalServices: EqualServices | undefined;
  /** Returns the draft that also runs the project's seed script, if it has one. */
  withSeed(): DraftedScenario | undefined;
  /** Returns the next draft, and how it differs from this one. */
  correct(start: ObservedStart): { readonly next: DraftedScenario; readonly changes: readonly string[] };
}

/**
 * Reads the project in a folder, and returns a scenario for that folder. It writes nothing, and runs no code of
 * the project.
 * @throws UserError
 */
export function draftScenario(root: string, shell: ShellVariables = {}): DraftedScenario {
  const project = new Folder(root);
  return toScenario(readOrRefuse(project, shell), project, shell);
}

function toScenario(draft: Draft, project: Folder, shell: ShellVariables): DraftedScenario {
  const steps = draft.applications.flatMap(({ cwd, missingSteps }) =>
    missingSteps.map((step) => (cwd === '.' ? step : `(cd ${quotePath(cwd)} && ${step})`)),
  );
  const client = chooseClient(draft);
  const { apiTests, seed } = draft.applications.find(({ name }) => name === client.after) ?? {};
  return {
    text: formatScenario(withStartOrder(draft), { ...client, otherUrls: [] }),
    probeText: formatScenario(withStartOrder(draft), client),
    missingSteps: [...new Set(steps)],
    incomplete: draft.applications.filter(({ command }) => command === NO_COMMAND).map(({ name }) => name),
    client,
    apiTests,
    testsText: formatScenario(withStartOrder(draft), { ...client, runsTests: true }),
    withSeed: () =>
      seed === undefined ? undefined : toScenario({ ...draft, seeded: client.after }, project, shell),
    equalServices: findEqualServices(draft),
    correct(start) {
      const copy = structuredClone(draft);
      const changes = correctDraft(copy, start, project);
      const overlay = listDevelopmentFiles(project).find((file) => !draft.composeFiles.includes(file));
      if (changes.length > 0 || start.hasSucceeded || overlay === undefined || shell['COMPOSE_FILE'])
        return { next: toScenario(copy, project, shell), changes };
      // Many projects keep their settings in a second file, which they name with `-f`.
      const COMPOSE_FILE = [...draft.composeFiles, overlay].join(':');
      return {
        next: draftScenario(project.locate('.'), { ...shell, COMPOSE_FILE }),
        changes: [`a new draft with ${overlay}, since the start fails without it`],
      };
    },
  };
}

function readOrRefuse(project: Folder, shell: ShellVariables): Draft {
  try {
    return withinLimits('a file of this project', () => readProject(project, shell));
  } catch (error) {
    throw error instanceof ProgramError ? badInput(`a command of this project: ${error.message}`) : error;
  }
}

/** The client calls an application that no other waits for, since that is most likely the one for users. */
function chooseClient(draft: Draft): FirstClient {
  const listening = draft.applications
    .filter(({ port, isOwn }) => port !== undefined && isOwn)
    .sort((a, b) => Number(b.mustListen ?? false) - Number(a.mustListen ?? false));
  const target =
    listening.find(({ name }) => !listening.some(({ after }) => after.includes(name))) ?? listening[0];
  const { name, port, ready, hosts = 1 } = must(target, 'application with a port');
  const path = ready !== undefined && 'path' in ready ? ready.path : '/';
  const toUrl = (host: string): string => `http://${host}:${port}${path}`;
  // A local name leads to the only host that listens on a port. The stand-in for mail has port 80 too.
  const isAlone =
    hosts === 1 &&
    listening.filter((other) => other.port === port).length === 1 &&
    (port !== 80 || draft.mailServers.length === 0);
  const otherUrls = isAlone ? LOCAL_HOSTS.map(toUrl) : [];
  return {
    name: chooseFreeName(draft, 'user'),
    url: toUrl(draft.clientHost ?? name),
    otherUrls,
    after: name,
  };
}
