import { DataTypes } from 'sequelize';
import { database, TABLES } from './database.js';

const schema = database.getQueryInterface();
const id = { type: DataTypes.INTEGER, primaryKey: true, autoIncrement: true };
await schema.createTable('migrations', { name: DataTypes.STRING });
for (const [name, columns] of Object.entries(TABLES))
  await database.transaction(async (transaction) => {
    const times = { createdAt: DataTypes.DATE, updatedAt: DataTypes.DATE };
    await schema.createTable(name, { id, ...columns, ...times }, { transaction });
    await schema.addIndex(name, ['createdAt'], { transaction });
    await schema.bulkInsert('migrations', [{ name }], { transaction });
  });
await database.close();
