import { anyProgram } from '../../needs.ts';

export const SERVERS = {
  postgres: 'postgres',
  mysql: anyProgram('mariadbd', 'mysqld'),
  mongodb: 'mongod',
  redis: 'redis-server',
};
