import { isBuiltin } from 'node:module';
import { ATTEMPT_TIMEOUT_MS } from '../net/connect-attempts.ts';
import { registerNetwork, SimulatedSocket } from '../net/socket.ts';
import { createServiceGlobals } from '../process/globals.ts';
import type { ServiceProcess } from '../process/service-process.ts';
import { ADDON_LOADERS, loadAddon } from './addon-loaders.ts';
import type { ModuleContext } from './module-context.ts';
import { ProcessClass } from './process-class.ts';
import { SIMULATED_MODULES } from './simulated-modules.ts';
import { requireUnchanged } from './unchanged-modules.ts';
import { createUnsupportedModule } from './unsupported-module.ts';

/** Node attaches an HTTP parser to a socket. It holds native memory until it is closed explicitly. */
interface ParsedSocket extends SimulatedSocket {
  readonly parser?: { close(): void } | null;
}

/**
 * Creates the globals and the `require` for built-in modules of one simulated process. Modules are created
 * lazily. Each is either simulated, Node's own, or a stub that throws when used.
 */
export function createModules(serviceProcess: ServiceProcess): ModuleContext {
  const modules = new Map<string, unknown>();
  const sockets = new Set<ParsedSocket>();
  serviceProcess.onDiscard = () => {
    for (const { parser } of sockets) parser?.close();
    sockets.clear();
  };
  // Unlike `net.Server`, this class is needed even if `net` is never required, for example by `http`.
  const Socket = new ProcessClass(SimulatedSocket, () => class Socket extends SimulatedSocket {});
  const autoSelect = { isEnabled: true, attemptTimeoutMs: ATTEMPT_TIMEOUT_MS };
  registerNetwork({ process: serviceProcess, sockets, Socket, autoSelect });
  const requireBuiltin = (name: string): unknown => {
    const shortName = name.replace(/^node:/, '');
    return modules.getOrInsertComputed(shortName, () => createModule(shortName));
  };
  const createModule = (name: string): unknown => {
    const factory = Object.hasOwn(SIMULATED_MODULES, name) ? SIMULATED_MODULES[name] : undefined;
    if (factory !== undefined) return factory(context);
    const unchanged = requireUnchanged(name);
    if (unchanged !== undefined) return unchanged;
    if (ADDON_LOADERS.includes(name)) return loadAddon;
    // Some modules, such as `sqlite`, exist only with the prefix.
    if (isBuiltin(`node:${name}`)) return createUnsupportedModule(name, serviceProcess);
    throw Object.assign(new Error(`Cannot find module '${name}'`), { code: 'MODULE_NOT_FOUND' });
  };
  const context: ModuleContext = {
    process: serviceProcess,
    globals: createServiceGlobals(serviceProcess, requireBuiltin),
    requireBuiltin,
  };
  return context;
}
