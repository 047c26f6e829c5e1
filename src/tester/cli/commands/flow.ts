import { defineCommand, formatExamples, textFlag } from '../../../cli/flags.ts';
import { parseSeed } from '../../../cli/parse-number.ts';

export const flowCommand = defineCommand({
  command: 'flow [testcase]',
  follows: 'init',
  describe: "generate the requests for race from an application's routes",
  builder: (parser) =>
    parser
      .positional('testcase', {
        type: 'string',
        default: 'orrery.yaml',
        describe: 'scenario that starts the application',
      })
      .option('openapi', textFlag('OpenAPI file, or its URL path in the application', 'the usual places'))
      .option('from', textFlag('script with your own first requests, such as a login'))
      .option('url', textFlag('URL of the application in the simulation', 'that of the client'))
      .option('account', textFlag('NAME:PASSWORD of an existing user'))
      .option('seed', textFlag('random seed', 'seed of the testcase'))
      .epilogue(
        formatExamples(
          ['flow', 'write flow.mjs beside orrery.yaml, unless it exists'],
          ['flow --from start.sh', 'run this script first, and reuse its users and IDs'],
          ['flow --account admin@example.com:secret', 'also log in as this user'],
        ),
      ),
  run: async ({ testcase, openapi, from, url, account, seed }) => {
    const { flow } = await import('../flow/flow.ts');
    return flow(testcase, {
      openapi,
      from,
      url,
      account,
      seed: seed === undefined ? undefined : parseSeed(seed),
    });
  },
});
