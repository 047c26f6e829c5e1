/** PHP-FPM speaks no HTTP, so the nginx in front of it is a part of the application. */
import { posix } from 'node:path';
import { findProject, toViewPath } from '../services/native/project.ts';
import { type Container, findInProject } from './container.ts';
import { Folder } from './folder.ts';
import { getImageName, type InstalledProgram } from './images.ts';

const FPM_PORT = 9000;
const FPM_SETTINGS = `[global]
error_log = /tmp/php-fpm.log
[www]
listen = 0.0.0.0:${FPM_PORT}
pm = static
pm.max_children = 4
clear_env = no
`;
const TEMPORARY_PATHS = ['client_body', 'fastcgi', 'proxy', 'scgi', 'uwsgi']
  .map((name) => `${name}_temp_path /tmp/${name};\n`)
  .join('');

export function readFastcgiProgram(project: Folder, container: Container): InstalledProgram | undefined {
  const { image, command, mounts } = container;
  if (getImageName(image).startsWith('nginx')) return readNginx(project, container);
  if (!/php.*fpm/.test(command || image) || mounts.length === 0) return undefined;
  // Debian has the version in the name.
  const program = new Folder('/usr/sbin').list().findLast((name) => name.startsWith('php-fpm')) ?? 'php-fpm';
  return {
    isOwn: true,
    command: `${program} -F -O -y orrery-fpm.conf`,
    port: FPM_PORT,
    files: { 'orrery-fpm.conf': FPM_SETTINGS },
    missingSteps:
      project.hasFile('composer.json') && !project.hasFolder('vendor') ? ['composer install'] : [],
  };
}

function readNginx(project: Folder, container: Container): InstalledProgram | undefined {
  const original = container.mounts
    .filter(({ target }) => target.startsWith('/etc/nginx'))
    .flatMap(({ source }) => ['.', ...source.list()].map((name) => source.peek(name)))
    .find((text) => /^[^#\n]*\bfastcgi_pass\s/m.test(text));
  if (original === undefined) return undefined;
  // PHP gets the path of a script from nginx. This one is right also where the container's cannot be mounted.
  const toView = (folder: Folder): string =>
    toViewPath(findProject(project.locate('.'), []), folder.locate('.'));
  const site = original
    .replace(/^\s*(user|pid|daemon|error_log|access_log)\s[^;]*;/gm, '')
    .replace(/(?<=\binclude\s+)[\w./-]+/g, (path) => posix.resolve('/etc/nginx', path))
    .replace(/(?<=\b(root|alias|include|SCRIPT_FILENAME)\s+)(\/[\w.-]+)+/g, (path) => {
      const found = findInProject(container, path);
      return found === undefined ? path : toView(found);
    });
  const http = /\bhttp\s*\{/;
  const whole = http.test(site) ? site : `events {}\nhttp {\n${site}\n}\n`;
  return {
    isOwn: true,
    command: `nginx -e stderr -p ${toView(project)} -c orrery-nginx.conf`,
    port: container.port ?? 80,
    files: {
      'orrery-nginx.conf': `daemon off;\npid /tmp/nginx.pid;\n${whole.replace(http, `$&\naccess_log off;\n${TEMPORARY_PATHS}`)}`,
    },
  };
}
