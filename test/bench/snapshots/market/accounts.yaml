title: Signing up with bcryptjs, beside a file watcher
services:
  db: { use: postgres }
  app: { command: node accounts.js, port: 80, after: db }
clients:
  user:
    command: curl -fsS --json '{"email":"a@example.com","password":"secret"}' http://app/users
