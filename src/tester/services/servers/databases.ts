/** The entry of this folder: replaces the installed servers of `use` among the services of a scenario by commands. */
import { badInput, UserError } from '../../../base/os/user-error.ts';
import { type DatabasePlan, isDatabase, type ProcessPlan, type RedisPlan } from '../../plan/services.ts';
import { lookUpTracer } from '../native/find-tracer.ts';
import { type InitFile, readInitFiles } from './init-files.ts';
import { planDatabase } from './plan.ts';
import { withPostgresReadiness } from './postgres.ts';
import { prepareDatabase } from './prepare.ts';
import { planRedis } from './redis.ts';
import { describeTrust } from './tls/offer.ts';

/** By service. */
export type InitFiles = Readonly<Record<string, readonly InitFile[]>>;
type Plans = Readonly<Record<string, ProcessPlan>>;

/** @throws UserError if a file is missing */
export function readAllInitFiles(plans: readonly ProcessPlan[], scenarioFolder: string): InitFiles {
  return Object.fromEntries(
    plans.filter(isDatabase).map(({ service, init = [] }) => [service, readInitFiles(init, scenarioFolder)]),
  );
}

/**
 * Prepares the databases, and has the other commands trust their certificates.
 * @throws UserError if a server is not installed, or an init file fails
 */
export function resolveDatabases(plans: Plans, initFiles: InitFiles): Plans {
  const trust = describeTrust(Object.values(plans));
  const resolve = (plan: ProcessPlan): ProcessPlan => {
    // Encoded, since braces in a variable are placeholders.
    if (plan.use === 'http')
      return { ...plan, env: { ROUTES: encodeURIComponent(JSON.stringify(plan.routes)) } };
    if (isDatabase(plan) || plan.use === 'redis') return resolveServer(plan, initFiles[plan.service] ?? []);
    if (plan.command === undefined || trust === undefined) return plan;
    return { ...plan, env: { ...trust.env, ...plan.env }, runFiles: { ...plan.runFiles, ...trust.files } };
  };
  return Object.fromEntries(
    Object.entries(plans).map(([service, plan]) => [service, resolve(withPostgresReadiness(plan))]),
  );
}

function resolveServer(plan: DatabasePlan | RedisPlan, initFiles: readonly InitFile[]): ProcessPlan {
  try {
    const tracer = lookUpTracer();
    if (tracer.kind === 'missing')
      throw badInput(
        `use: ${plan.use} starts the installed server, and so needs the tracer, which ${tracer.reason}`,
      );
    if (plan.use === 'redis') return planRedis(plan);
    const command = prepareDatabase(planDatabase(plan, initFiles), tracer.path);
    return { ...command, ...(plan.files && { files: plan.files }) };
  } catch (error) {
    throw error instanceof UserError ? badInput(`${plan.service}: ${error.message}`) : error;
  }
}
