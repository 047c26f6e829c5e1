import test from 'ava';
import { ClusterDetails } from '../../../src/web/live/cluster-details.ts';
import { ControllerClient, type ControllerResponse } from '../../../src/web/live/controller-client.ts';
import { self } from './cluster-state.ts';

/** Answers every question for keys alike. */
class OneAnswer extends ControllerClient {
  answer: ControllerResponse = { status: 200, text: '{"keys":["a"]}' };
  dump: ControllerResponse = { status: 0, text: '' };

  override async request(_method: string, path: string): Promise<ControllerResponse> {
    if (path.startsWith('/cluster/nodes/1/dump')) return this.dump;
    return path.startsWith('/kv') ? this.answer : { status: 0, text: '' };
  }
}

test('a list of keys that cannot be refreshed stays, with the reason, until it can', async (t) => {
  const controller = new OneAnswer();
  const look = new ClusterDetails(controller);
  const listed = async (keys: number) => {
    const [address, status] = self(1, [1]);
    look.update({ nodes: [{ node_id: 1, address, status: { ...status, keys } }] });
    await new Promise(setImmediate);
    return [look.keys.value, look.listError.value];
  };
  t.deepEqual(await listed(1), [['a'], '']);
  controller.answer = { status: 503, text: '{"detail":"too few replicas answered"}' };
  t.deepEqual(await listed(2), [['a'], 'too few replicas answered']);
  controller.answer = { status: 200, text: '{"keys":["a","b"]}' };
  t.deepEqual(await listed(2), [['a', 'b'], ''], 'though nothing was written since');
});

test('without a quorum, the keys of the responding nodes are listed, and the silent nodes are named', async (t) => {
  const controller = new OneAnswer();
  controller.answer = { status: 503, text: '{"detail":"n1 did not reply in time; retry"}' };
  controller.dump = { status: 200, text: '{"data":{"greeting":"hello"}}' };
  const details = new ClusterDetails(controller);
  const [address, status] = self(1, [1]);
  const silent = [2, 3].map((id) => ({ node_id: id, address: `${id}`, status: null }));
  details.update({ nodes: [{ node_id: 1, address, status }, ...silent] });
  await new Promise(setImmediate);
  t.deepEqual([details.keys.value, details.listError.value], [['greeting'], 'no reply from n2 and n3']);
});
