title: Express and Sequelize on PostgreSQL and Redis, after 20 migrations
services:
  db: { use: postgres }
  cache: { use: redis }
  market: { command: node server.js, port: 8080, after: [migrate, cache] }
clients:
  migrate: { command: node migrate.js, setup: true, after: [db] }
  seller: { file: seller.js, setup: true }
  customer: { file: customer.js }
network: { latency: { min: 1, max: 9 } }
