/** Real Redis commands that are not simulated: scripting, streams, geo, cluster, administration and more. */
const UNSUPPORTED_COMMANDS = new Set(
  [
    'eval eval_ro evalsha evalsha_ro script fcall fcall_ro function',
    'xack xadd xautoclaim xclaim xdel xgroup xinfo xlen xpending xrange xread xreadgroup xrevrange xsetid xtrim',
    'geoadd geodist geohash geopos georadius georadius_ro georadiusbymember georadiusbymember_ro geosearch',
    'geosearchstore pfadd pfcount pfmerge bitfield bitfield_ro lcs sort sort_ro dump restore migrate',
    'cluster asking readonly readwrite ssubscribe sunsubscribe spublish replicaof slaveof psync sync failover wait',
    'waitaof role acl bgrewriteaof bgsave debug lastsave latency lolwut memory module monitor save shutdown slowlog',
  ].flatMap((line) => line.split(' ')),
);

const UNSUPPORTED_SUBCOMMANDS = new Map([
  ['client', 'caching getredir no-touch pause reply tracking trackinginfo unblock unpause'.split(' ')],
  ['command', ['getkeys', 'getkeysandflags']],
  ['config', ['rewrite', 'set']],
  ['object', ['freq', 'idletime']],
  ['pubsub', ['shardchannels', 'shardnumsub']],
]);

/** Matches the commands of Redis modules, such as `json.get`. */
const MODULE_COMMAND = /^[a-z]+\.[a-z.]+$/;

/** Whether a command exists in real Redis but not here, so that the error can say so instead of "unknown command". */
export function isUnsupported(name: string, subcommand: string): boolean {
  return (
    UNSUPPORTED_COMMANDS.has(name) ||
    UNSUPPORTED_SUBCOMMANDS.get(name)?.includes(subcommand) === true ||
    MODULE_COMMAND.test(name)
  );
}
