/** Lists the long files, long functions and files with many exports. */
import { offences } from './offence.ts';
import { SIZE_RULES } from './sizes.ts';
import { sourcesUnder } from './sources.ts';

for (const source of ['src', 'test'].flatMap((folder) => sourcesUnder(folder)))
  for (const line of offences(source, SIZE_RULES)) console.log(line);
