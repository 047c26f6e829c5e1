import { formatCount } from '../../../base/lib/words.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { CLUSTER_HOOKS } from './runtime-hooks.ts';
import type { ServerOptions } from './server-program.ts';

/**
 * Returns the options for starting a program. Its real files should survive a crash only if the host keeps its
 * simulated disk, so this saves a marker on that disk.
 */
export function prepareServer(kernel: Kernel, hostKey: object): ServerOptions {
  const { disk, plan } = kernel;
  const { env, port, hostname = kernel.hostName } = plan;
  const keepsFiles = !disk.isBlank;
  if (!keepsFiles) disk.save('has files');
  return {
    hostKey,
    keepsFiles,
    ...takeRot(kernel),
    address: kernel.names.getAddress(kernel.host),
    hostName: hostname,
    hostsFile: kernel.names.formatHostsFile(kernel.host),
    runFiles: { ...(kernel.hasBaseline && CLUSTER_HOOKS), ...('runFiles' in plan && plan.runFiles) },
    environment: { HOSTNAME: hostname, ...env, ...(port === undefined ? {} : { PORT: `${port}` }) },
    seed: drawSeed(kernel),
    hasSharedSetUp: kernel.hasSharedSetUp,
    onDivergence: (reason) => kernel.refuseCall(reason),
  };
}

/** Combines two 16-bit halves into a 32-bit seed. */
export function drawSeed({ programDice }: Kernel): number {
  return programDice.below(0x1_0000) * 0x1_0000 + programDice.below(0x1_0000);
}

function takeRot(kernel: Kernel): Pick<ServerOptions, 'rot'> {
  const share = kernel.disk.rot;
  if (share === undefined) return {};
  kernel.disk.rot = undefined;
  const report = ([first, ...others]: readonly string[]): void => {
    const more = others.length === 0 ? '' : `, and in ${formatCount(others.length, 'other block')}`;
    kernel.record({
      kind: 'process-remark',
      text: first ? `has a flipped bit in ${first}${more}` : 'has no file that could rot',
    });
  };
  return { rot: { share, seed: drawSeed(kernel), report } };
}
