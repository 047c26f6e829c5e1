/** Reduces our model of a project, and that of `docker-compose config`, to the fields that `init` uses. */
import { execFileSync } from 'node:child_process';
import { posix } from 'node:path';
import { Folder } from '../../../src/tester/init/folder.ts';
import { mapFields } from '../../../src/tester/init/model/fields.ts';
import { loadComposeModel } from '../../../src/tester/init/model/load.ts';
import type { Attachment, ComposeModel, ComposeService } from '../../../src/tester/init/model/model.ts';
import { readEnvFiles, type Variables } from '../../../src/tester/init/variables.ts';

function readVariables(project: Folder, files: readonly string[], outer: Variables): Variables {
  const variables = readEnvFiles(
    project,
    files.filter((file) => project.hasFile(file)),
    outer,
  );
  return new Map([...variables].map(([name, { value }]) => [name, { value, shown: value }]));
}

export function describeOurModel(root: string): unknown {
  const project = new Folder(root);
  const readFiles = readVariables.bind(undefined, project);
  return describe(project, loadComposeModel(project, { shell: new Map(), readFiles, fillUnset: () => '' }));
}

/** This command reads files only, and needs no engine. */
export function describeTheirModel(root: string): unknown {
  const json = execFileSync('docker-compose', ['-p', 'test', 'config', '--format', 'json'], {
    cwd: root,
    env: { PATH: process.env['PATH'], DOCKER_CONFIG: root },
    encoding: 'utf8',
    stdio: 'pipe',
  });
  return describe(new Folder(root), JSON.parse(json.replaceAll('$$', '$')) as ComposeModel);
}

function describe(project: Folder, model: ComposeModel): unknown {
  return mapFields(model.services, (fields) => {
    const service = fields as ComposeService;
    const { build, env_file = [], ports = [], volumes = [], networks = {}, healthcheck } = service;
    const inherited = readVariables(
      project,
      env_file.map(({ path }) => path),
      service.envFileScope,
    );
    const listFiles = (kind: 'secrets' | 'configs', folder: string): unknown =>
      (service[kind] ?? []).map(({ source, target = source }: Attachment) => {
        const { file, content } = model[kind][source] ?? {};
        return [posix.resolve(folder, target), file === undefined ? content : project.name(file)];
      });
    const omitUnset = (all: object = {}): unknown =>
      Object.fromEntries(Object.entries(all).filter(([, value]) => value !== null));
    return {
      image: service.image,
      build: build && [
        project.name(build.context),
        build.dockerfile ?? 'Dockerfile',
        build.target,
        omitUnset(build.args),
      ],
      entrypoint: service.entrypoint ?? null,
      command: service.command ?? null,
      working_dir: service.working_dir,
      environment: omitUnset({
        ...Object.fromEntries([...inherited].map(([name, { value }]) => [name, value])),
        ...service.environment,
      }),
      // The model has no addresses of the machine, by which ports can differ too.
      ports: [
        ...new Set(ports.map(({ target, published = '', protocol }) => `${published}:${target}/${protocol}`)),
      ],
      expose: service.expose ?? [],
      volumes: volumes.map(({ type, source = '', target }) => [
        type,
        type === 'bind' ? project.name(source) : source,
        posix.resolve('/', target),
      ]),
      secrets: listFiles('secrets', '/run/secrets'),
      configs: listFiles('configs', '/'),
      depends_on: mapFields(service.depends_on, (_, name) => service.depends_on?.[name]?.condition),
      links: service.links ?? [],
      names: [service.container_name, service.hostname],
      aliases: Object.values(networks)
        .flatMap((network) => network?.aliases ?? [])
        .sort(),
      healthcheck: [healthcheck?.test, healthcheck?.disable ?? false],
      replicas: service.deploy?.replicas ?? service.scale,
    };
  });
}
