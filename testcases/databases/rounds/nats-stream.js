// Creates a stream with three replicas, as soon as the servers have elected a leader.
import { setTimeout } from 'node:timers/promises';
import { request } from './nats.js';

const stream = { name: 'pairs', subjects: ['pairs.*'], storage: 'file', num_replicas: 3, max_msgs_per_subject: 1 };
const create = () => request('nats1', '$JS.API.STREAM.CREATE.pairs', JSON.stringify(stream)).catch(console.log);

while (!(await create())) await setTimeout(500);
process.exit(0);
