/**
 * Bundles and loads a scenario's services: ordinary server code that runs on the simulated network and clock.
 * A service is either JavaScript, which is bundled, or an external command, which runs as a real process.
 */

import { readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { must } from '../../../base/lib/assert.ts';
import { LIMITS } from '../../../base/lib/limits.ts';
import { INSTALL_ROOT } from '../../../base/os/home.ts';
import { addSecrets, maskText } from '../../../base/os/secrets.ts';
import { isTraced, withDefaultProcessors } from '../../../scenario/processes.ts';
import type { LoadedCode } from '../../../scenario/protocol-program.ts';
import { checkCrashForShortage } from '../../../systems/process/shortage.ts';
import { findAssertions } from '../../../systems/sandbox/load/find-assertions.ts';
import { findStuckLine, runWithTimeLimit } from '../../../systems/sandbox/load/watchdog.ts';
import { getEndpoint, isStandIn, type ProcessPlan } from '../../plan/services.ts';
import type { ServicesCode } from '../hosting/services-code.ts';
import { CommandProcess } from '../native/command-process.ts';
import { isCleanExit } from '../native/program-end.ts';
import type { StartServer } from '../native/server-program.ts';
import type { ProtoDefinitions } from '../node/codecs/read-proto.ts';
import { type BundledService, bundleService, listSourceFiles } from '../node/load/bundle.ts';
import { loadBundle } from '../node/load/compile.ts';
import { SourceLocator } from '../node/load/source-locator.ts';
import { ServiceProcess } from '../node/process/service-process.ts';
import { BUNDLE_SUFFIX } from '../node/process/stack.ts';
import { startGateway, startNodeProcess } from '../node/start-process.ts';
import { ADAPTER_HOOK } from '../node/workload/adapter-calls.ts';
import { startWorkloadProcess } from '../node/workload/start-workload.ts';
import { type InitFiles, readAllInitFiles, resolveDatabases } from '../servers/databases.ts';
import { offerTls } from '../servers/tls/offer.ts';
import { createHttpTransport } from '../transports/http.ts';
import { CommandRunners } from './command-runners.ts';
import { listFileVariables, withReferences, withVariables } from './env-files.ts';
import { listCredentials, listSecrets, listSentPasswords } from './list-secrets.ts';
import { withMounts } from './mounts.ts';
import { createProgressNotes } from './progress-notes.ts';
import { measureBundle, preserveCoverage } from './simulated-coverage.ts';
import { toTestRunnerPlan } from './test-runner.ts';
import { loadWorkloadProgram, readWorkloadProto, toClientPlan } from './workload-program.ts';

/** What `bundleServices` hands to `loadServices`. */
interface ServicesBundle {
  /** The scenario's folder, if a service has a command. */
  readonly folder: string | undefined;
  /** By service. */
  readonly plans: Readonly<Record<string, ProcessPlan>>;
  /** By `getScriptKey`, so that services with the same file share one. */
  readonly scripts: Readonly<Record<string, BundledService>>;
  readonly initFiles: InitFiles;
  readonly proto: ProtoDefinitions | undefined;
  readonly secrets: readonly string[];
}

/** Bundles all services into one JSON string, which is stored with the testcase and sent to sweep workers. */
export function bundleServices(scenarioFile: string, declaredPlans: readonly ProcessPlan[]): string {
  const folder = resolve(dirname(scenarioFile));
  const hasWorkload = declaredPlans.some(({ use }) => use === 'workload');
  const plans = declaredPlans.map((plan) => {
    if (plan.use === 'workload') return withReferences(plan, declaredPlans, folder);
    const filled = withMounts(withVariables(plan, folder), folder);
    return hasWorkload ? withDefaultProcessors(filled) : filled;
  });
  const secrets = plans.flatMap((plan) => [
    ...listSecrets(plan, listFileVariables(plan, folder)),
    ...listSentPasswords(plan, declaredPlans),
  ]);
  // An error in the steps below may quote one.
  addSecrets(secrets);
  const scripts: Record<string, BundledService> = {};
  for (const plan of plans) {
    const key = getScriptKey(plan);
    const script = scripts[key] ?? bundleScript(scenarioFile, plan);
    if (script !== undefined) scripts[key] = script;
  }
  const workload = plans.find((plan) => plan.use === 'workload');
  const bundle: ServicesBundle = {
    folder: plans.some(isTraced) || workload?.cli ? folder : undefined,
    plans: Object.fromEntries(plans.map((plan) => [plan.service, plan])),
    scripts,
    initFiles: readAllInitFiles(plans, folder),
    proto: workload && readWorkloadProto(workload, folder),
    secrets,
  };
  return JSON.stringify(bundle);
}

/** Returns the source files of the `file` services and of the adapter in a result of `bundleServices`. */
export function listServiceSources(bundleJson: string): readonly string[] {
  return Object.values((JSON.parse(bundleJson) as ServicesBundle).scripts).flatMap(({ map, sourceRoot }) =>
    listSourceFiles(map, sourceRoot),
  );
}

/** Returns the JavaScript that runs in the simulator for a plan, if there is any. */
function bundleScript(scenarioFile: string, plan: ProcessPlan): BundledService | undefined {
  if (plan.file !== undefined) return bundleService(scenarioFile, plan.file);
  if (isStandIn(plan)) return readBuiltIn(plan.use);
  if (plan.use !== 'workload' || plan.adapter === undefined) return undefined;
  return bundleService(scenarioFile, plan.adapter, ADAPTER_HOOK);
}

/** The prefix keeps a file named `http` apart from the stand-in. */
function getScriptKey({ file, use }: ProcessPlan): string {
  return file ?? `use:${use}`;
}

/** Compiles the output of `bundleServices` into the plug-in through which the simulator runs the hosts. */
export function loadServices(bundleJson: string): ServicesCode {
  const {
    folder,
    plans: declaredPlans,
    scripts,
    initFiles,
    proto,
    secrets,
  } = JSON.parse(bundleJson) as ServicesBundle;
  addSecrets(secrets, Object.values(declaredPlans).flatMap(listCredentials));
  const plans = resolveDatabases(declaredPlans, initFiles);
  const bundles = new Map(Object.entries(scripts));
  const programs = new Map([...bundles].map(([key, script]) => [key, loadBundle(key, script)]));
  const workload = Object.values(plans).find((plan) => plan.use === 'workload');
  const clientPlans = workload?.cli ? [toClientPlan(workload, workload.cli)] : [];
  const commands = new CommandRunners(folder ?? '', [...Object.values(plans), ...clientPlans]);
  const startWorkload = workload && loadWorkloadProgram(workload, commands, proto);
  const locator = new SourceLocator(bundles);
  const assertions = [...bundles.values()].map(({ script }) => findAssertions(script));
  const getPlan = (written: ProcessPlan): ProcessPlan => {
    const { service, hostsApplication, templates } = written;
    const shared = must(plans[service], 'code of', service);
    const plan = templates ? { ...shared, ...getEndpoint(written) } : shared;
    return hostsApplication && plan.command !== undefined ? toTestRunnerPlan(plan, folder ?? '') : plan;
  };
  return {
    resolvePlan: getPlan,
    checkCrashForShortage,
    maskText,
    createProgressNotes,
    createFilter: offerTls(declaredPlans),
    startProgram: (kernel, process, hostKey) => {
      const { plan } = kernel;
      if (plan.command !== undefined)
        return new CommandProcess(kernel, process, (options) => commands.get(plan).start(options), hostKey);
      const program = programs.get(getScriptKey(plan));
      const locate = (error: Error): string => locator.locateCaller(error);
      if (plan.use === 'workload')
        return (
          startWorkload?.(kernel, process, hostKey) ??
          startWorkloadProcess(kernel, process, must(program, 'an adapter'), locate)
        );
      if (plan.file !== undefined && plan.role === undefined)
        measureBundle(plan.service, plan.file, must(scripts[plan.file], 'a bundle'));
      return startNodeProcess(kernel, process, must(program, 'code of', kernel.hostName), locator);
    },
    startProbe: (kernel, process, hostKey, probe) => {
      const start: StartServer = (options) =>
        commands.get(kernel.plan).startBeside(probe.command, {
          ...options,
          ...(probe.onOutput && { outputBytes: LIMITS.response }),
        });
      const program = new CommandProcess(kernel, process, start, hostKey, {
        ...probe,
        onEnd: (end, lastLine) =>
          probe.onEnd(isCleanExit(end) ? undefined : `${end.text} ${lastLine}`.trim()),
      });
      process.hold(() => program.discard({ isRunOver: false }));
      return program;
    },
    startGateway: (kernel, process) => startGateway(kernel, process, createHttpTransport(kernel, process)),
    dropSnapshots: () => commands.dropSnapshots(),
    ...createWatchdog(locator, commands.extraTimeMs),
    locateError: (error) => locator.locateError(error),
    // What the `sometimes` and `always` assertions in the services' code ask for.
    goals: [...new Set(assertions.flatMap(({ goals }) => goals))],
    hasAlways: assertions.some(({ hasAlways }) => hasAlways),
  };
}

/** Creates the hooks that interrupt a service in an endless loop, and find the loop in its source. */
function createWatchdog(
  locator: SourceLocator,
  extraTimeMs: number,
): Pick<LoadedCode, 'runWithTimeLimit' | 'locateEndlessLoop'> {
  const runAsService = <T>(work: () => T): T => ServiceProcess.runWithServiceSettings(work, locator);
  return {
    runWithTimeLimit: (work, limitMs) => runAsService(() => runWithTimeLimit(work, limitMs + extraTimeMs)),
    locateEndlessLoop: (work) => {
      const position = preserveCoverage(() => runAsService(() => findStuckLine(BUNDLE_SUFFIX, work)));
      // `locateError` expects a stack trace, so format the position as a frame.
      return position === undefined ? undefined : locator.locateError({ stack: ` at ${position}` });
    },
  };
}

/** Stand-ins get an empty source map, so that traces only show positions in the user's code. */
const EMPTY_SOURCE_MAP = JSON.stringify({ version: 3, sources: [], names: [], mappings: '' });

function readBuiltIn(name: string): BundledService {
  const script = readFileSync(join(INSTALL_ROOT, 'dist', `${name}.cjs`), 'utf8');
  return { script: `const __filename = '/srv/${name}.cjs'; ${script}`, map: EMPTY_SOURCE_MAP };
}
