/** Thrown by a Redis command to send an error reply. The message must match Redis's, including its code. */
export class CommandError extends Error {
  override readonly name = 'CommandError';
}

export function wrongType(): CommandError {
  return new CommandError('WRONGTYPE Operation against a key holding the wrong kind of value');
}

export function wrongArity(commandName: string): CommandError {
  return new CommandError(`ERR wrong number of arguments for '${commandName}' command`);
}

export function syntaxError(): CommandError {
  return new CommandError('ERR syntax error');
}

export function notInteger(): CommandError {
  return new CommandError('ERR value is not an integer or out of range');
}
