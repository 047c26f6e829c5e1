/** The queries of PostgreSQL's catalogue. Source: its manual, "System Catalogs". Objects from OID 16384 on are the user's. */

const IS_TABLE = `c.oid >= 16384 AND c.relkind IN ('r', 'p', 'm') AND c.relispopulated AND NOT c.relispartition AND c.relpersistence <> 't'`;
/** Their functions use no table of the user, although not all are immutable. */
const PURE_EXTENSIONS = `'pgcrypto', 'uuid-ossp', 'pg_uuidv7', 'pg_trgm', 'unaccent', 'citext', 'hstore', 'ltree', 'vector'`;

const listColumns = (table: string, numbers: string): string =>
  `ARRAY(SELECT attname FROM pg_attribute WHERE attrelid = ${table} AND attnum = ANY (${numbers}) ORDER BY attnum)`;

export const LIST_TABLES = `
SELECT relname AS name, nspname AS namespace, format('%s%I.%I', CASE relkind WHEN 'r' THEN 'ONLY ' END, nspname, relname) AS path,
  ARRAY(SELECT attname FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped ORDER BY attnum) AS columns,
  ARRAY(SELECT attname FROM pg_attribute WHERE attrelid = c.oid AND NOT attisdropped AND (attidentity <> '' OR attnum IN
    (SELECT adnum FROM pg_attrdef WHERE adrelid = c.oid AND pg_get_expr(adbin, adrelid) LIKE 'nextval%'))) AS serials,
  coalesce((SELECT ${listColumns('conrelid', 'conkey')} FROM pg_constraint WHERE conrelid = c.oid AND contype = 'p'), '{}') AS key,
  ARRAY(SELECT ARRAY[(${listColumns('conrelid', 'conkey')})[1]::text,
      (SELECT relname FROM pg_class WHERE oid = confrelid) || '.' || (${listColumns('confrelid', 'confkey')})[1]]
    FROM pg_constraint WHERE conrelid = c.oid AND contype = 'f' AND conparentid = 0 AND cardinality(conkey) = 1) AS "references"
FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE ${IS_TABLE} ORDER BY nspname <> 'public', 2, 1`;

export const LIST_RELATIONS = `
SELECT relname AS name, CASE WHEN ${IS_TABLE} THEN 'table' WHEN relkind IN ('f', 'm') THEN 'opaque' ELSE 'unlisted' END AS kind,
  CASE relkind WHEN 'v' THEN pg_get_viewdef(c.oid) ELSE
    (SELECT 'SELECT 1 FROM ' || string_agg((CASE inhparent WHEN c.oid THEN inhrelid ELSE inhparent END)::regclass::text, ', ')
    FROM pg_inherits WHERE inhparent = c.oid OR (inhrelid = c.oid AND relispartition)) END AS source,
  (SELECT 'SELECT ' || string_agg(concat_ws(', ', pg_get_expr(polqual, polrelid), pg_get_expr(polwithcheck, polrelid)), ', ')
    FROM pg_policy WHERE polrelid = c.oid) AS policies,
  (SELECT 'SELECT ' || string_agg(text, ', ') FROM (
    SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = c.oid UNION ALL
    SELECT pg_get_expr(conbin, conrelid) FROM pg_constraint WHERE contype = 'c' AND
      (conrelid = c.oid OR contypid IN (SELECT atttypid FROM pg_attribute WHERE attrelid = c.oid AND atttypid >= 16384))) e (text)) AS checks,
  ARRAY(SELECT change FROM (VALUES ('insert', 4, '3'), ('delete', 8, '4'), ('update', 16, '2')) e (change, flag, event)
    WHERE EXISTS (SELECT FROM pg_trigger WHERE tgrelid = c.oid AND NOT tgisinternal AND tgtype & flag <> 0)
      OR EXISTS (SELECT FROM pg_rewrite WHERE ev_class = c.oid AND ev_type::text = event)) AS triggers
FROM pg_class c WHERE c.oid >= 16384 AND relkind IN ('r', 'p', 'm', 'v', 'f', 'S')
UNION ALL SELECT relname, 'unlisted', NULL, NULL, NULL, '{}' FROM pg_class WHERE oid < 16384 AND relkind IN ('r', 'v')`;

export const LIST_FOREIGN_KEYS = `
SELECT a.relname AS "table", ${listColumns('conrelid', 'conkey')} AS columns,
  b.relname AS target, ${listColumns('confrelid', 'confkey')} AS "targetColumns",
  CASE WHEN confdeltype = 'c' THEN 'delete' WHEN confdeltype IN ('n', 'd') THEN 'update' END AS "onDelete",
  CASE WHEN confupdtype IN ('c', 'n', 'd') THEN 'update' END AS "onUpdate"
FROM pg_constraint JOIN pg_class a ON a.oid = conrelid JOIN pg_class b ON b.oid = confrelid ORDER BY 1, 3`;

/** A user's IMMUTABLE is not trusted, since the server does not check it. */
export const LIST_FUNCTIONS = `
SELECT DISTINCT proname AS name FROM pg_proc p WHERE CASE WHEN p.oid < 16384
  THEN proname ~ '_to_xml|^(lo_|loread|lowrite|ts_stat|ts_rewrite|setval)'
  ELSE NOT EXISTS (SELECT FROM pg_depend JOIN pg_extension e ON e.oid = refobjid WHERE classid = 'pg_proc'::regclass
    AND objid = p.oid AND deptype = 'e' AND (provolatile = 'i' OR extname IN (${PURE_EXTENSIONS}))) END`;

export const LIST_SEQUENCES = `
SELECT seqrelid AS id, seqrelid::regclass AS path, seqincrement::text AS step,
  (CASE WHEN seqincrement < 0 THEN seqmin ELSE least(seqmax,
    (SELECT min(CASE attlen WHEN 2 THEN 32767 WHEN 4 THEN 2147483647 END) FROM pg_depend JOIN pg_attrdef d ON d.oid = objid
      JOIN pg_attribute ON attrelid = adrelid AND attnum = adnum WHERE refclassid = 'pg_class'::regclass AND refobjid = seqrelid)) END)::text AS "limit"
FROM pg_sequence JOIN pg_class c ON c.oid = seqrelid WHERE relpersistence <> 't' ORDER BY 1`;

export const END_BLOCKERS = `SELECT pg_terminate_backend(pid) FROM pg_locks WHERE locktype = 'relation' AND mode = 'AccessExclusiveLock'`;
export const FIND_SUPERUSER =
  'SELECT rolname AS name FROM pg_roles WHERE rolsuper AND rolcanlogin ORDER BY oid LIMIT 1';

export const LIST_ALLOWED = `(SELECT typname AS name, enumlabel::text AS value FROM pg_enum JOIN pg_type t ON t.oid = enumtypid ORDER BY enumsortorder)
UNION ALL SELECT conname, (regexp_matches(pg_get_constraintdef(oid), $$'([[:alnum:]_-]+)'$$, 'g'))[1] FROM pg_constraint WHERE contype = 'c'`;
