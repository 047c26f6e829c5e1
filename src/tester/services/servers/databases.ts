/** The entry of this folder: replaces the databases among the services of a scenario by commands. */
import { badInput, UserError } from '../../../base/os/user-error.ts';
import { type DatabasePlan, isDatabase, type ProcessPlan } from '../../../sim/scenario/services.ts';
import { type InitFile, readInitFiles } from './init-files.ts';
import { planDatabase } from './plan.ts';
import { withPostgresReadiness } from './postgres.ts';
import { prepareDatabase } from './prepare.ts';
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
    if (isDatabase(plan)) return resolveDatabase(plan, initFiles[plan.service] ?? []);
    if (plan.command === undefined || trust === undefined) return plan;
    return { ...plan, env: { ...trust.env, ...plan.env }, runFiles: { ...plan.runFiles, ...trust.files } };
  };
  return Object.fromEntries(
    Object.entries(plans).map(([service, plan]) => [service, resolve(withPostgresReadiness(plan))]),
  );
}

function resolveDatabase(plan: DatabasePlan, initFiles: readonly InitFile[]): ProcessPlan {
  try {
    return { ...prepareDatabase(planDatabase(plan, initFiles)), ...(plan.files && { files: plan.files }) };
  } catch (error) {
    throw error instanceof UserError ? badInput(`${plan.service}: ${error.message}`) : error;
  }
}
