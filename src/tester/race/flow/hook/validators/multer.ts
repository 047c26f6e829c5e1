import { afterLoad } from '../patch.ts';
import { WATCH_HEADER } from '../report.ts';
import { report } from '../watch.ts';

type Middleware = (request: { readonly headers: object }, ...rest: unknown[]) => unknown;

interface Multer {
  _makeMiddleware(fields: readonly { readonly name: string }[], strategy: string): Middleware;
}

/** Multer refuses a file in any field but those that its route has named. */
export function followMulter(): void {
  afterLoad<() => object>(/\/node_modules\/multer\/index\.js$/, ({ exports }) => {
    const prototype: Multer = Object.getPrototypeOf(exports());
    const make = prototype._makeMiddleware;
    prototype._makeMiddleware = function (fields, strategy): Middleware {
      const middleware = make.call(this, fields, strategy);
      return (request, ...rest) => {
        if (WATCH_HEADER in request.headers)
          for (const { name } of fields) report({ kind: 'file', path: [name] });
        return middleware(request, ...rest);
      };
    };
  });
}
