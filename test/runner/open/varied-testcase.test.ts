import test from 'ava';
import { prepareTestcase } from './loader.ts';

const CONF = { file: 'a.conf', text: 'MAX_NNB: 10\nCRUD_TEST: READ' };
const conf = (set = {}) => prepareTestcase({ ...CONF, set }).build(1);
const yaml = (text: string, set = {}) =>
  prepareTestcase({ file: 'a.yaml', text: `title: a\n${text}`, set }).build(1);

test('loss= means --loss, also at 0', (t) => {
  for (const loss of ['0', '0.1']) t.deepEqual(conf({ loss }), prepareTestcase({ ...CONF, loss }).build(1));
});

test('stated settings override those that follow from the loss and the size', (t) => {
  t.like(conf({ loss: '0.1', knockEveryRounds: '0' }).settings, {
    knockEveryRounds: 0,
    resendIntervalTicks: 3,
  });
  t.is(conf({ nodes: '30' }).settings.detector, 'waves');
  t.deepEqual(conf({ nodes: '30', detector: 'heartbeat' }).settings, { detector: 'heartbeat' });
});

test('a scenario runs as if its file had the values', (t) => {
  t.deepEqual(
    yaml('cluster: { nodes: 4, tokens: 2 }', {
      nodes: '6',
      tokensPerNode: '8',
      loss: '5%',
      agreedRing: 'off',
    }),
    yaml('cluster: { nodes: 6, tokens: 8 }\nnetwork: { loss: 5% }\nsettings: { agreedRing: off }'),
  );
});

test('a swarm goes on drawing all that is not stated', (t) => {
  const drawn = yaml('swarm: true');
  t.deepEqual(yaml('swarm: true', { gossipFanout: '9' }), {
    ...drawn,
    settings: { ...drawn.settings, gossipFanout: 9 },
    statedSettings: ['gossipFanout'],
  });
  const varied = yaml('swarm: true', { nodes: '12', loss: '37%' });
  t.is(varied.hosts.length, 12);
  t.deepEqual(varied.network, drawn.network);
  t.regex(JSON.stringify(varied.acts), /"numerator":37,/);
});

test('a wrong name gets a suggestion, and a wrong value its range', (t) => {
  t.throws(() => conf({ fanout: '1' }), { message: /did you mean gossipFanout/ });
  t.throws(() => conf({ gossipFanout: '0' }), { message: /gossipFanout=0.*from 1 to 100/ });
  t.throws(() => conf({ quorum: '4' }), { message: /at most 3/ });
  t.throws(() => yaml('protocol: ./a.ts', { nodes: '3' }), { message: /for the built-in store/ });
  t.throws(() => prepareTestcase({ ...CONF, text: 'MAX_NNB: 3\nREPLICAS: 5\nTFAIL: 3' }), {
    message: /--set replicas=5\n.*--set suspectAfterTicks=3/,
  });
});
