/** What the hook and `flow` agree on. `python/__init__.py` has the same constants. */

/** A line of standard error with this start has a report, as JSON in Base64. */
export const REPORT_MARK = '@orrery-flow ';
/** A request for this path gets no response until the routes have been reported. */
export const ROUTES_PATH = '/.orrery/routes';
export const WATCH_HEADER = 'x-orrery-watch';
/** JSON may end with white space. By this, the hook knows a body in whichever parser a framework has. */
export const BODY_END = ' \t \t';

/** In the path of a read: an item of a list, and all keys of an object. */
export const ITEM = '[]';
export const ALL_KEYS = '*';

export interface Route {
  readonly method: string;
  /** With parameters as `:id`. */
  readonly path: string;
  /** These two are JSON Schemas. */
  readonly body?: unknown;
  readonly query?: unknown;
}

/** Lines of the application's source. `after` begins with the line that is running. */
export interface SourceExcerpt {
  readonly before: readonly string[];
  readonly after: readonly string[];
}
export const EXCERPT = { linesBefore: 10, linesAfter: 60, lineLength: 200 } as const;

/** `Schema` is JSON Schema until the report has been read. */
export type Report<Schema = unknown> =
  | { readonly kind: 'routes'; readonly routes: readonly Route[] }
  /** The application has looked for something that the request lacks. */
  | { readonly kind: 'body' | 'form' | 'file' | 'query' | 'header'; readonly path: readonly string[] }
  /** A validator has checked this part of the body, or the query. */
  | { readonly kind: 'schema' | 'query-schema'; readonly path: readonly string[]; readonly schema: Schema }
  /** The application's own code has listed the keys of this object, perhaps to copy it. */
  | {
      readonly kind: 'copy';
      readonly place: 'body' | 'query';
      readonly path: readonly string[];
      readonly source: SourceExcerpt;
    }
  /** The application has not found the text of this field in a list. */
  | { readonly kind: 'choices'; readonly path: readonly string[]; readonly choices: readonly string[] };
