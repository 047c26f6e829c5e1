import { encodeCommand } from '../../../../src/tester/services/readers/mongodb.ts';
import { testWith } from '../../services/servers/installed.ts';
import { type Server, withServer } from './bench.ts';

const SERVER: Server<object> = {
  service: { use: 'mongodb' },
  port: 27_017,
  setUp: [
    { insert: 'seed', documents: [{ _id: 1 }] },
    {
      aggregate: 'seed',
      cursor: {},
      pipeline: [{ $project: { _id: { $range: [0, 21_000] } } }, { $unwind: '$_id' }, { $out: 'large' }],
    },
    { create: 'shown', viewOn: 'seed', pipeline: [] },
  ],
  connect: (wire) => (command) => {
    wire.write(encodeCommand({ ...command, $db: 'shop' }));
    return [wire.read(wire.read(4).readInt32LE() - 4)];
  },
};

testWith(
  ['mongod'],
  "MongoDB's documents are read whole, and its views and joins may use any collection",
  (t) =>
    withServer(t, SERVER, ({ listChanges, checkFootprints }) => {
      checkFootprints([
        [{ find: 'Absent' }, 'Absent >'],
        [{ insert: 'seed', documents: [{}] }, '> seed'],
        [{ find: 'shown' }, '> ?'],
        [
          { aggregate: 'seed', cursor: {}, pipeline: [{ $facet: { all: [{ $unionWith: 'other' }] } }] },
          'seed > ?',
        ],
        [{ getMore: 1n, collection: 'seed' }, '> ?'],
      ]);
      const text = 'é'.repeat(600);
      t.deepEqual(
        listChanges(
          { insert: 'fresh', documents: [{ _id: 2n ** 60n + 1n, text, bytes: Buffer.alloc(100, 0xff) }] },
          { delete: 'large', deletes: [{ q: { _id: 20_999 }, limit: 1 }] },
        ),
        [`fresh + _id=1152921504606846977 text=${text} bytes=${'ff'.repeat(100)}`, 'large - _id=20999'],
      );
    }),
);
