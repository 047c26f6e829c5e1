/** The store, own nodes and custom protocols, as systems under test. */

import type { CustomProtocol, LoadedCode, ProtocolProgram } from '../../scenario/protocol-program.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { ObservedHosting } from '../../store/facts/observed-hosting.ts';
import { OwnNodeObserver } from '../../store/own/own-node-observer.ts';
import type { StoreNode } from '../../store/simulated/store-node.ts';
import type { OwnNode } from '../../systems/protocol/own-node.ts';
import { OwnNodeHosting } from '../../systems/protocol/own-node-hosting.ts';
import { ProtocolHosting } from '../../systems/protocol/protocol-hosting.ts';
import { ProtocolNode } from '../../systems/protocol/protocol-node.ts';
import { CustomProtocolError } from '../../systems/sandbox/custom-protocol-error.ts';
import { connectClients } from './connect-clients.ts';
import type { System } from './system.ts';

/** @throws CustomProtocolError if the scenario names code that is not loaded */
export function findSystem({ protocol, system }: Scenario): System {
  if (system !== undefined) return system.code ?? refuseUnloaded(system.name);
  if (protocol === undefined) return STORE;
  const { file, speaks, runner, program, ownNode } = protocol;
  if (runner !== undefined) return runner;
  if (speaks !== undefined)
    throw new CustomProtocolError(
      `${file} is an external program, which cannot be started here; run the testcase on the command line`,
    );
  if (!isProtocol(program)) return refuseUnloaded(file);
  return ownNode === undefined ? hostProtocol(program) : hostOwnNode(protocol, program);
}

/** The player has only the name of the code, unless `orrery play` serves it. */
function refuseUnloaded(name: string): never {
  throw new CustomProtocolError(
    `${name} is not loaded; run the testcase on the command line, or open it with orrery play`,
  );
}

function isProtocol(code: LoadedCode | undefined): code is ProtocolProgram {
  return code !== undefined && 'start' in code;
}

const STORE: System<StoreNode> = {
  createHosting: (run) => new ObservedHosting(run.scenario, run.world, connectClients(run), run.recorder),
};

function hostProtocol(program: ProtocolProgram): System<ProtocolNode> {
  return {
    createHosting: (run) =>
      new ProtocolHosting(
        program,
        run.scenario.onError,
        run.world,
        connectClients(run),
        run.scenario,
        (...args) => new ProtocolNode(...args),
      ),
  };
}

function hostOwnNode(protocol: CustomProtocol, program: ProtocolProgram): System<OwnNode> {
  return {
    createHosting: (run) =>
      new OwnNodeHosting(
        { ...protocol, program },
        run.world,
        connectClients(run),
        new OwnNodeObserver(run),
        run.scenario,
      ),
  };
}
