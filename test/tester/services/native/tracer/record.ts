/** `record.ts SEED[,SEED…] COMMAND…`: prints what a program wrote for each seed, and when, as JSON. */
import { recordProgram } from './record-program.ts';

const [seeds = '', ...command] = process.argv.slice(2);
process.stdout.write(JSON.stringify(seeds.split(',').map((seed) => recordProgram(command, Number(seed)))));
