import test from 'ava';
import yargs from 'yargs';
import { EXIT } from '../../src/base/os/exit-status.ts';
import { UserError } from '../../src/base/os/user-error.ts';
import { runCommandLine } from '../../src/cli/command-line.ts';
import { listCommands } from '../../src/cli/commands/all-commands.ts';
import { getCommandName } from '../../src/cli/flags.ts';
import { PRODUCTS } from '../../src/entries/command.ts';

test('every flag of every command refuses a dotted name, and --no- unless it is a switch', async (t) => {
  let refusedNegations = 0;
  for (const { parent, commands } of (await listCommands(PRODUCTS)).groups)
    for (const command of commands) {
      const { key = {}, boolean: switches = [] } = command.builder?.(yargs([])).getOptions() ?? {};
      const operands = command.command.match(/(?<= [<[])[\w-]+/g) ?? [];
      const required = command.command.match(/<[^>]+>/g) ?? [];
      const words = [...(parent ? [parent] : []), getCommandName(command), ...required];
      const refuse = async (flag: string) => {
        const expected = { instanceOf: UserError };
        const error = await t.throwsAsync(
          runCommandLine([...words, flag], PRODUCTS),
          expected,
          `${words} ${flag}`,
        );
        t.is(error.status, EXIT.badUsage, error.message);
        return error.message;
      };
      for (const name of Object.keys(key).filter((name) => !operands.includes(name))) {
        await refuse(`--${name}.x=3`);
        if (!switches.includes(name) && /takes a value/.test(await refuse(`--no-${name}`)))
          refusedNegations += 1;
      }
    }
  t.true(refusedNegations > 100, `${refusedNegations}`);
});
