import type { EventLoop } from './event-loop.ts';
import type { Realm } from './realm.ts';

type DateInstance = InstanceType<DateConstructor>;

/** The date components that have both local and UTC accessors, such as `getHours` and `getUTCHours`. */
const DATE_PARTS = ['Date', 'Day', 'FullYear', 'Hours', 'Milliseconds', 'Minutes', 'Month', 'Seconds'];
/** Matches dates that parse the same in every time zone: those with a zone, and ISO dates without a time. */
const ZONE_INDEPENDENT_DATE =
  /(?:z|utc?|gmt|[ecmp][sd]t|[+-]\d\d:?\d\d)(?:\s*\(.*\))?\s*$|^[+-]?\d+-\d\d(?:-\d\d)?$/i;

/** Creates the `Date` of simulated programs, which reads the node's virtual clock. Its time zone is UTC. */
export function defineDate(loop: EventLoop, realm: Realm): DateConstructor {
  const now = (): number => loop.node.epochMs + loop.node.now;
  const parse = (text: string): number => {
    if (ZONE_INDEPENDENT_DATE.test(text)) return realm.Date.parse(text);
    // The real parser would assume the machine's time zone, so name UTC explicitly.
    const utcSuffix = /T\d/.test(text) ? 'Z' : ' UTC';
    const utcTime = realm.Date.parse(`${text}${utcSuffix}`);
    // Some formats allow no zone. Parse those as they are.
    return Number.isNaN(utcTime) ? realm.Date.parse(text) : utcTime;
  };
  const parseArguments = (args: readonly unknown[]): number => {
    const [first] = args;
    if (args.length === 0) return now();
    // Several arguments are the year, the month and so on, in local time, which is UTC here.
    if (args.length > 1) return realm.Date.UTC(...(args as [number, number]));
    return typeof first === 'string' ? parse(first) : new realm.Date(first as number).getTime();
  };
  const SimulatedDate = class extends realm.Date {
    constructor(...args: readonly unknown[]) {
      super(parseArguments(args));
    }
    static override readonly now = now;
    static override readonly parse = parse;
    static override readonly name = 'Date';
  };
  Object.defineProperties(SimulatedDate.prototype, createUtcMethods(realm.Date.prototype));
  // Calling `Date()` without `new` returns the current time as a string.
  return new Proxy(SimulatedDate as DateConstructor, { apply: () => `${new SimulatedDate()}` });
}

/** Returns overrides that make the local-time methods of `Date` use UTC. */
function createUtcMethods(prototype: DateInstance): PropertyDescriptorMap {
  const methods = prototype as object as Readonly<Record<string, (...args: unknown[]) => unknown>>;
  const utcAccessors = DATE_PARTS.flatMap((part) =>
    ['get', 'set'].map((verb) => [`${verb}${part}`, methods[`${verb}UTC${part}`]] as const),
  );
  const createFormatter = (format: (date: DateInstance) => string) =>
    function (this: DateInstance): string {
      return Number.isNaN(this.getTime()) ? 'Invalid Date' : format(this);
    };
  const methodsByName = {
    ...Object.fromEntries(utcAccessors),
    getTimezoneOffset: () => 0,
    toDateString: createFormatter(formatDay),
    toTimeString: createFormatter(formatTime),
    toString: createFormatter((date) => `${formatDay(date)} ${formatTime(date)}`),
  };
  return Object.fromEntries(
    Object.entries(methodsByName)
      // `setDay` does not exist.
      .filter(([, value]) => value !== undefined)
      .map(([name, value]) => [name, { value, writable: true, configurable: true }]),
  );
}

/** Formats like `toDateString`: `Wed Jan 01 2020`. */
function formatDay(date: DateInstance): string {
  const [weekday = '', day, month, year] = date.toUTCString().split(' ');
  return `${weekday.slice(0, 3)} ${month} ${day} ${year}`;
}

function formatTime(date: DateInstance): string {
  return `${date.toUTCString().split(' ')[4]} GMT+0000 (Coordinated Universal Time)`;
}
