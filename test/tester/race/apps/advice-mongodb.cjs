// One bug for each piece of advice. The fix does what the advice says.
const { serve, isFixed } = require('./serve.cjs');

const db = new (require('mongodb').MongoClient)('mongodb://app:secret@db/app').db();
const [names, albums, views, shelves, codes] = ['names', 'albums', 'views', 'shelves', 'codes'].map((name) =>
  db.collection(name),
);

Promise.all([
  names.createIndex('name', { unique: isFixed }),
  albums.createIndex('name', { unique: true }),
  codes.insertOne({ _id: 1, owner: 'ann' }),
  views.insertOne({ _id: 1, total: 0 }),
  shelves.insertOne({ _id: 1, stock: 1 }),
]).then(() =>
  serve({
    'POST /names': async () =>
      (await names.findOne({ name: 'ann' }))
        ? 409
        : names.insertOne({ name: 'ann' }).then(
            () => 201,
            () => 409,
          ),
    'POST /albums': async () => {
      const album = { name: 'sea' };
      if (isFixed) await albums.updateOne(album, { $set: album }, { upsert: true });
      else if (!(await albums.findOne(album))) await albums.insertOne(album);
      return 200;
    },
    'POST /views': async () => {
      const { total } = await views.findOne({ _id: 1 });
      await views.updateOne({ _id: 1 }, isFixed ? { $inc: { total: 1 } } : { $set: { total: total + 1 } });
      return 200;
    },
    'POST /code': async () => {
      const code = await (isFixed ? codes.findOneAndDelete({ _id: 1 }) : codes.findOne({ _id: 1 }));
      if (code && !isFixed) await codes.deleteOne({ _id: 1 });
      return code ? [200, code] : 410;
    },
    'POST /take': async () => {
      const { stock } = await shelves.findOne({ _id: 1 });
      if (stock === 0) return 409;
      const { matchedCount } = await shelves.updateOne(
        { _id: 1, ...(isFixed && { stock }) },
        { $inc: { stock: -1 } },
      );
      return matchedCount === 1 ? 200 : 409;
    },
  }),
);
