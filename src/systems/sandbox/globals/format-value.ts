const MAX_DEPTH = 4;

/** Matches format specifiers such as `%s`. See WHATWG Console, "Formatter". */
const PLACEHOLDER = /%[sdifjoOc%]/g;

/** Formats the arguments of a simulated `console.log` call, like Node's `util.format`. */
export function formatLine(args: readonly unknown[]): string {
  const [first, ...rest] = args;
  if (typeof first !== 'string' || rest.length === 0) return args.map(formatArgument).join(' ');
  const text = first.replace(PLACEHOLDER, (placeholder) => {
    if (placeholder === '%%') return '%';
    return rest.length === 0 ? placeholder : formatPlaceholder(placeholder, rest.shift());
  });
  return [text, ...rest.map(formatArgument)].join(' ');
}

function formatArgument(argument: unknown): string {
  return typeof argument === 'string' ? argument : formatValue(argument);
}

function formatPlaceholder(placeholder: string, argument: unknown): string {
  switch (placeholder) {
    case '%s':
      return formatArgument(argument);
    case '%d':
      return typeof argument === 'bigint' ? `${argument}n` : `${Number(argument)}`;
    case '%i':
      return `${Number.parseInt(String(argument), 10)}`;
    case '%f':
      return `${Number.parseFloat(String(argument))}`;
    case '%j':
      return JSON.stringify(argument) ?? 'undefined';
    case '%c':
      // CSS styling, which consumes its argument and prints nothing.
      return '';
    default:
      return formatValue(argument);
  }
}

/** Formats a value like a simplified `util.inspect`. Objects nested deeper than `depth` are elided. */
export function formatValue(value: unknown, depth = MAX_DEPTH): string {
  if (typeof value === 'string') return `'${value}'`;
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value === 'function') return `[function ${value.name}]`;
  // `String(-0)` would lose the sign.
  if (typeof value !== 'object' || value === null) return Object.is(value, -0) ? '-0' : String(value);
  const className = getClassName(value);
  if (className === 'Error') return `${(value as Error).name}: ${(value as Error).message}`;
  if (className === 'Date') return formatDate(value as InstanceType<DateConstructor>);
  if (className === 'RegExp') return String(value);
  // Arrays and typed arrays, but not a `DataView`.
  const isList = Array.isArray(value) || (ArrayBuffer.isView(value) && Symbol.iterator in value);
  if (depth === 0) return isList ? '[…]' : '{…}';
  const format = (member: unknown) => formatValue(member, depth - 1);
  const formatMembers = (members: Iterable<unknown>) => [...members].map(format).join(', ');
  if (isList) return `[${formatMembers(value as Iterable<unknown>)}]`;
  if (className === 'Set') return `Set {${formatMembers(value as Set<unknown>)}}`;
  if (className === 'Map') {
    const entries = [...(value as Map<unknown, unknown>)];
    return `Map ${formatBraces(entries.map(([key, member]) => `${format(key)} => ${format(member)}`))}`;
  }
  return formatBraces(Object.entries(value).map(([name, member]) => `${name}: ${format(member)}`));
}

function formatBraces(entries: readonly string[]): string {
  return entries.length === 0 ? '{}' : `{ ${entries.join(', ')} }`;
}

/** Returns a built-in class name such as `Map`. Unlike `instanceof`, this works across JavaScript contexts. */
export function getClassName(value: unknown): string {
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}

function formatDate(date: InstanceType<DateConstructor>): string {
  return Number.isNaN(date.getTime()) ? 'Invalid Date' : date.toISOString();
}
