// A stale document is saved whole in MongoDB, and undoes a change of password. The fix sets one field.
const { randomBytes } = require('node:crypto');
const { serve, isFixed } = require('./serve.cjs');

const users = new (require('mongodb').MongoClient)('mongodb://app:secret@db/app').db().collection('users');

async function update(fields) {
  const user = await users.findOne({ login: 'ann' });
  const changed = { ...fields, updatedAt: new Date() };
  await (isFixed
    ? users.updateOne({ _id: user._id }, { $set: changed })
    : users.replaceOne({ _id: user._id }, { ...user, ...changed }));
  return 200;
}

users.insertOne({ login: 'ann', bio: '', hash: 'old' }).then(() =>
  serve({
    'PUT /bio': ({ bio }) => update({ bio }),
    'PUT /password': () => update({ hash: randomBytes(12).toString('base64') }),
  }),
);
