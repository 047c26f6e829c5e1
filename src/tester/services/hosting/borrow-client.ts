import { runScript, type Script } from '../../../base/lib/script.ts';
import type { Act } from '../../../sim/acts/act.ts';
import { Clients } from '../../../sim/clients/clients.ts';
import type { RequestQueue } from '../../../sim/clients/request-queue.ts';
import type { WorkloadPlan } from '../../../sim/workloads/workload-plan.ts';

/** Has an idle client of the load send a request, preferably one that usually goes to this host. Without any, nothing is sent. */
export function borrowClient(
  queue: RequestQueue & { readonly targets: readonly number[] },
  plan: WorkloadPlan,
  host: number,
  { operation, request }: Extract<Act, { kind: 'request' }>,
): void {
  const { clusterClient, lentClients, targets } = queue;
  const clients = clusterClient instanceof Clients ? clusterClient : undefined;
  const all = Array.from({ length: plan.clients }, (_, index) => index + 1);
  // A silent host must not hold up all clients, so the first one of each other host stays there.
  const candidates = [
    ...all.filter((one) => targets[(one - 1) % targets.length] === host),
    ...all.slice(targets.length),
  ];
  const client = candidates.find((one) => clients?.isIdle(one) && !lentClients.has(one));
  function* send(lent: number): Script<void> {
    lentClients.add(lent);
    if (clients) yield* clients.sendSingle({ client: lent, host }, operation, request);
    lentClients.delete(lent);
  }
  if (client !== undefined && queue.listRunningHosts().includes(host)) runScript(send(client));
}
