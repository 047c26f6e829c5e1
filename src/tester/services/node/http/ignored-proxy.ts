import type { Kernel } from '../../kernel/kernel.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

const PROXY_VARIABLES = ['http_proxy', 'HTTP_PROXY', 'https_proxy', 'HTTPS_PROXY'];

/** Node's built-in support for proxies is not simulated, so a run in which it would use one is undecided. */
export function refuseProxy(kernel: Kernel, feature: string, env: Environment = {}): void {
  if (PROXY_VARIABLES.some((name) => env[name]))
    kernel.refuseCall(
      `${feature} has no effect, so requests bypass the proxy: to test it, use command: node FILE`,
    );
}
