title: Twelve requests to the market
services:
  db: { use: postgres }
  cache: { use: redis }
  market: { command: node server.js, port: 8080, after: [migrate, cache] }
clients:
  migrate: { command: node migrate.js, setup: true, after: [db] }
  user: { command: sh flow.sh }
