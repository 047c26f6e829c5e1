/** Chooses the frames of a stack that say where a statement comes from, in any language. */
import type { Origin } from '../../../../sim/trace/socket-event.ts';

/** Enough to get past the layers of a wrapper; see `tester/services/explain/traffic/choose-sources.ts`. */
const MAX_FRAMES = 12;

/** Matches up to the name of the package in which a file lies. */
const PACKAGES =
  /^(?:.*\/)?(?:node_modules|\.yarn|site-packages|dist-packages|gems(?=\/[^/]+-[\da-f])|vendor_ruby|vendor(?=\/.*\.php:)|share\/php)\//;
/** Standard libraries, and the hooks. */
const RUNTIME = /\/lib(?:64)?\/(?:[\w-]+\/)?(?:python\d[\d.]*t?|ruby\/\d[\d.]*)\/|^\/run\//;

/** Drivers, pools and ORMs, and what they run their callbacks with. A name also stands for those that add `-…` or `_…`. */
const DATA_PACKAGES = new RegExp(
  `^(?:${`pg postgres mysql mysql2 mariadb mongodb mongoose mquery kareem redis @redis ioredis iovalkey standard-as-callback
  typeorm sequelize @sequelize knex objection bookshelf kysely drizzle-orm slonik @mikro-orm @prisma \\.prisma
  generic-pool tarn spex retry-as-promised bluebird async tslib @babel/runtime regenerator-runtime lodash rxjs
  undici axios node-fetch follow-redirects got @opentelemetry
  psycopg psycopg2 asyncpg pg8000 pymysql MySQLdb aiomysql pymongo motor mongoengine sqlalchemy sqlmodel peewee tortoise
  django/db django/utils asgiref anyio gevent uvloop requests urllib3 httpx httpcore
  activerecord activemodel activesupport sequel trilogy mongo mongoid connection_pool
  doctrine illuminate/database laravel/framework/src/Illuminate/Database predis guzzlehttp`
    .split(/\s+/)
    .join('|')})[-_./]`,
  'i',
);

/** @param place `file:line` */
export function isInProject(place: string): boolean {
  return !PACKAGES.test(place) && !RUNTIME.test(place);
}

/** Whether a frame in this file can be shown at all. */
export function isTelling(place: string): boolean {
  return PACKAGES.test(place) ? !DATA_PACKAGES.test(place.replace(PACKAGES, '')) : !RUNTIME.test(place);
}

/**
 * Takes the frames of the project. Without any, the server is itself an installed package, and those outside of
 * drivers and ORMs are taken.
 * @param places from the inside out
 */
export function chooseFrames(places: readonly string[]): Pick<Origin, 'source' | 'callers'> {
  const own = places.filter(isInProject);
  const [source, ...callers] = [...new Set(own.length > 0 ? own : places.filter(isTelling))].slice(
    0,
    MAX_FRAMES,
  );
  return source === undefined ? {} : { source, callers };
}

/** Returns the frames that `chooseFrames` has taken. */
export function listLines({ source, callers = [] }: Origin = {}): readonly string[] {
  return source === undefined ? [] : [source, ...callers];
}
