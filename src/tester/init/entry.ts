/** The entry of `compose.cjs`. It is a bundle of its own, so that no other command loads its parsers. */

import { must } from '../../base/lib/assert.ts';
import { attempt, catchError } from '../../base/lib/attempt.ts';
import { quotePath } from '../../base/os/quote.ts';
import { badInput, withinLimits } from '../../base/os/user-error.ts';
import { quoteWord } from '../../systems/process/command-words.ts';
import { ProgramError } from '../../systems/process/program-error.ts';
import { NO_COMMAND } from './application.ts';
import { type Guesses, guessRequests } from './cluster/guess-requests.ts';
import { outlineStore } from './cluster/outline.ts';
import { describesStore, readReadme } from './cluster/readme.ts';
import { findScriptSecrets } from './cluster/script-secrets.ts';
import { splitScript } from './cluster/split-script.ts';
import { listStartScripts } from './cluster/start-scripts.ts';
import { formatWatchScenario, parseWatchedScript } from './cluster/watch-script.ts';
import { correctDraft, LOCAL_HOSTS } from './corrections.ts';
import { type Application, chooseFreeName, type Draft, toServiceName } from './draft.ts';
import { type EqualServices, findEqualServices } from './equal-services.ts';
import { Folder } from './folder.ts';
import { type FirstClient, formatScenario } from './format.ts';
import { listDevelopmentFiles } from './model/load.ts';
import type { ObservedStart } from './observed-start.ts';
import { NothingToStartError, readModel, readProject, type ShellVariables } from './read-project.ts';
import { BUILD_COMMAND } from './shell-line.ts';
import { withStartOrder } from './start-order.ts';

export type { Guesses };

/** The node of a cluster may wait for more than a request of HTTP has. */
const NODE_TIMEOUT_SECONDS = 10;

export interface DraftedScenario {
  readonly text: string;
  /** Like `text`, but its client also calls the application by the names of a developer's machine. */
  readonly probeText: string;
  /** Shell commands that install or build the project, and have not been run yet. */
  readonly missingSteps: readonly string[];
  /** The services whose commands the user must write. */
  readonly incomplete: readonly string[];
  readonly laterSteps: Draft['laterSteps'];
  readonly client: FirstClient;
  /** The command of the tests that a comment offers as a client. */
  readonly apiTests: string | undefined;
  /** Like `text`, with those tests as its client. */
  readonly testsText: string;
  readonly equalServices: EqualServices | undefined;
  guessRequests(): Guesses;
  /** Returns the draft in which these services have other ports. */
  withPorts(ports: ReadonlyMap<string, number | undefined>): DraftedScenario;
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

/** A script that may start a cluster. */
export interface ClusterScript {
  readonly origin: string;
  /** The scenario that runs and watches it. */
  readonly text: string;
  /** @param printed the output of that scenario */
  split(printed: readonly string[]): SplitCluster;
}

export interface SplitCluster {
  readonly draft: DraftedScenario | undefined;
  /** What may explain that there is no draft. */
  readonly remarks: readonly string[];
}

/** All the ways in which a project may be started. */
export interface Survey {
  /** From its compose file, Dockerfile or language. A text says why there is none. */
  readonly draft: DraftedScenario | string;
  readonly scripts: readonly ClusterScript[];
  /** Whether it has a draft, and a README that introduces no store. */
  readonly seemsApplication: boolean;
  /** The scenario for a store that nothing starts. */
  readonly outline: string | undefined;
  /** Returns the omitted Compose profiles that have something to run, the largest first. */
  listProfiles(): readonly string[];
}

/** @param commands those of the nodes */
export function guessProjectRequests(root: string, commands: readonly string[]): Guesses {
  return guessRequests(new Folder(root), commands);
}

function listOmittedProfiles(project: Folder, shell: ShellVariables): readonly string[] {
  if (shell['COMPOSE_PROFILES']) return [];
  const { inactive } = readModel(project, shell);
  const names = Object.keys(inactive).map(toServiceName);
  return [...new Set(Object.values(inactive).flatMap(({ profiles = [] }) => profiles))]
    .map((profile) => {
      const { applications = [], servers = [] } =
        attempt(() => readProject(project, { ...shell, COMPOSE_PROFILES: profile })) ?? {};
      return {
        profile,
        count: [...applications, ...servers].filter(({ name }) => names.includes(name)).length,
      };
    })
    .sort((a, b) => b.count - a.count)
    .flatMap(({ profile, count }) => (count > 0 ? profile : []));
}

/**
 * @param assumesStore whether a project with nothing to start gets an outline, whatever its README says
 * @throws UserError if a file is invalid
 */
export function surveyProject(
  root: string,
  shell: ShellVariables = {},
  { assumesStore = false } = {},
): Survey {
  const project = new Folder(root);
  const found = catchError(NothingToStartError, () => readOrRefuse(project, shell));
  const scripts = listStartScripts(project).map(
    (script): ClusterScript => ({
      origin: script.origin,
      text: formatWatchScenario(script),
      split(printed) {
        const watched = parseWatchedScript(printed);
        const draft = splitScript(script, watched, project);
        if (draft !== undefined) return { draft: toScenario(draft, project, shell), remarks: [] };
        const skipped = watched.commands.map(({ line }) => line).filter((line) => BUILD_COMMAND.test(line));
        const steps = [...new Set([...script.missingSteps, ...skipped])].map(
          (step) => `init builds nothing; if needed, first run: ${step}`,
        );
        const { hide } = findScriptSecrets(script, watched, project);
        return {
          draft,
          remarks: hide([watched.output, ...steps].join('\n'))
            .split('\n')
            .filter(Boolean),
        };
      },
    }),
  );
  const isStore = describesStore(readReadme(project));
  const listProfiles = (): readonly string[] => listOmittedProfiles(project, shell);
  if (found instanceof NothingToStartError)
    return {
      draft: found.message,
      scripts,
      listProfiles,
      seemsApplication: false,
      outline: isStore || assumesStore ? outlineStore(project) : undefined,
    };
  const draft = toScenario(found, project, shell);
  // With a database or a cache, it is an application.
  if (found.servers.length > 0)
    return { draft, scripts: [], listProfiles, seemsApplication: true, outline: undefined };
  return {
    draft,
    scripts,
    listProfiles,
    seemsApplication: !isStore,
    outline:
      !isStore || found.composeFiles.length > 0 ? undefined : outlineStore(project, found.applications),
  };
}

/** `port` sets PORT, so a node that had that variable keeps it by its command. */
function withPort(application: Application, port = application.port): Application {
  const { env, command } = application;
  if (!env.has('PORT') || env.get('PORT') === `${port}`) return { ...application, port };
  return { ...application, port, command: `env PORT=${quoteWord(env.get('PORT') ?? '')} ${command}` };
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
    laterSteps: draft.laterSteps,
    client,
    apiTests,
    testsText: formatScenario(withStartOrder(draft), { ...client, runsTests: true }),
    withSeed: () =>
      seed === undefined ? undefined : toScenario({ ...draft, seeded: client.after }, project, shell),
    equalServices: findEqualServices(draft),
    guessRequests: () =>
      guessRequests(
        project,
        draft.applications.map(({ command }) => command),
      ),
    withPorts(ports) {
      const applications = draft.applications.map((one) => withPort(one, ports.get(one.name)));
      return toScenario({ ...draft, applications }, project, shell);
    },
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
  const { name, port = 80, ready, hosts = 1 } = must(target ?? draft.applications[0], 'application');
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
    ...(findEqualServices(draft) && { timeoutSeconds: NODE_TIMEOUT_SECONDS }),
  };
}
