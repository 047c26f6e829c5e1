import { DataTypes, Sequelize } from 'sequelize';

export const database = new Sequelize('postgres://postgres@db/postgres', { logging: false });

const { BOOLEAN, INTEGER, JSONB, STRING, TEXT } = DataTypes;
const belongsTo = (model) => ({ type: INTEGER, allowNull: false, references: { model } });
const OTHER_TABLES = `addresses carts coupons invoices messages notifications payments photos refunds reviews
  shipments subscriptions tags tickets wishes`.split(/\s+/);

/** Each is created by one migration. */
export const TABLES = {
  users: { email: { type: STRING, unique: true }, password: STRING, isActive: BOOLEAN },
  products: { name: STRING, description: TEXT, cents: INTEGER, stock: INTEGER, userId: belongsTo('users') },
  orders: { cents: INTEGER, userId: belongsTo('users') },
  items: { count: INTEGER, orderId: belongsTo('orders'), productId: belongsTo('products') },
  events: { name: STRING, details: JSONB, userId: belongsTo('users') },
  ...Object.fromEntries(OTHER_TABLES.map((name) => [name, { text: TEXT, userId: belongsTo('users') }])),
};
