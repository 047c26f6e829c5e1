/** Brings each field of a service into its long form, so that files can be merged. */
import { posix } from 'node:path';
import { splitCommand } from '../../../systems/process/command-words.ts';
import type { Folder } from '../folder.ts';
import type { Variables } from '../variables.ts';
import { type Fields, isFields, mapFields, toFields, toList, toText } from './fields.ts';
import type { Attachment, Port } from './model.ts';

type Readers = Readonly<Record<string, (value: unknown) => unknown>>;

/** @param folder where its relative paths begin */
export function normalizeService(service: unknown, folder: Folder, scope: Variables): Fields {
  const toPath = (path: unknown): string =>
    /^~|^git@|:\/\//.test(toText(path)) ? toText(path) : folder.name(toText(path));
  return applyReaders(service, {
    image: toText,
    working_dir: toText,
    container_name: toText,
    hostname: toText,
    build: (build) =>
      applyReaders(toLongForm(build, 'context'), {
        context: toPath,
        dockerfile: toText,
        dockerfile_inline: toText,
        target: toText,
        args: toVariables,
      }),
    entrypoint: toWords,
    command: toWords,
    // As in Compose, the `.env` of an included file fills only the form of a list.
    environment: (value) => toVariables(value, Array.isArray(value) ? scope : undefined),
    env_file: (files) =>
      toList(files)
        .map((file) => toLongForm(file, 'path'))
        .map(({ path, required = true }) => ({ path: toPath(path), required: isTrue(required) })),
    ports: (ports) => toList(ports).flatMap(toPorts),
    expose: toTexts,
    volumes: (volumes) =>
      toList(volumes)
        .map(toVolume)
        .filter((volume, _, all) => all.findLast(({ target }) => target === volume.target) === volume)
        .map((volume) => (volume.type === 'bind' ? { ...volume, source: toPath(volume.source) } : volume)),
    secrets: (secrets) => toList(secrets).map((secret) => toAttachment(secret, '/run/secrets')),
    configs: (configs) => toList(configs).map((config) => toAttachment(config, '/')),
    depends_on: (names) =>
      mapFields(toMapping(names), (wait) => ({
        condition: toFields(wait)['condition'] ?? 'service_started',
      })),
    links: toTexts,
    networks: (names) =>
      mapFields(toMapping(names), (network) => {
        const { aliases, ipv4_address } = toFields(network);
        return { aliases: toTexts(aliases), ...(typeof ipv4_address === 'string' && { ipv4_address }) };
      }),
    healthcheck: (check) =>
      applyReaders(check, {
        test: (test) => toTexts(Array.isArray(test) ? test : ['CMD-SHELL', test]),
        disable: isTrue,
      }),
    deploy: (deploy) => applyReaders(deploy, { replicas: Number }),
    scale: Number,
    profiles: toTexts,
  });
}

/** A name without a value gets that of `scope`. */
export function toVariables(value: unknown, scope?: Variables): Readonly<Record<string, string | null>> {
  return mapFields(toMapping(value), (text, name) =>
    text === null ? (scope?.get(name)?.shown ?? null) : toText(text),
  );
}

function applyReaders(fields: unknown, readers: Readers): Fields {
  return mapFields(fields, (value, key) => (Object.hasOwn(readers, key) ? readers[key]?.(value) : value));
}

export function toLongForm(value: unknown, key: string): Fields {
  return isFields(value) ? value : { [key]: value };
}

function toTexts(value: unknown): readonly string[] {
  return toList(value).map(toText);
}

function isTrue(value: unknown): boolean {
  return /^(true|y|yes|on)$/i.test(toText(value));
}

/** Turns `[A=1, B]` into `{ A: 1, B: null }`. */
function toMapping(value: unknown): Fields {
  if (isFields(value)) return value;
  const entries = toTexts(value).map((item) => item.split(/=(.*)/s));
  return Object.fromEntries(entries.map(([name, text = null]) => [name, text]));
}

/** Compose splits a command into words, but gives it to no shell. With null, the image's command applies. */
function toWords(command: unknown): readonly string[] | null {
  if (command === null) return null;
  if (Array.isArray(command)) return toTexts(command);
  const text = toText(command).trim();
  return text === '' ? [] : splitCommand(text.replaceAll('\\\n', ' '));
}

/** Reads `3000`, `127.0.0.1:80-81:3000-3001/tcp` or `{ target, published }`. */
function toPorts(entry: unknown): readonly Port[] {
  if (isFields(entry)) {
    const { target, published, protocol = 'tcp' } = entry;
    return [{ target: Number(target), published: toText(published), protocol: toText(protocol) }];
  }
  const [mapping = '', protocol = 'tcp'] = toText(entry).split('/');
  const [targets = '', published = ''] = mapping.split(':').reverse();
  const [first = 0, last = first] = targets.split('-').map(Number);
  return Array.from({ length: Math.min(last, 65_535) - first + 1 }, (_, index) => ({
    target: first + index,
    published: published === '' || first === last ? published : `${Number.parseInt(published, 10) + index}`,
    protocol,
  }));
}

function toVolume(entry: unknown): Attachment & { readonly type: string } {
  const [first = '', second] = toText(entry).split(':');
  const short =
    second === undefined
      ? { target: first }
      : { source: first, target: second, ...(/^[./~]/.test(first) && { type: 'bind' }) };
  const { type = 'volume', source, target }: Fields = isFields(entry) ? entry : short;
  return { type: toText(type), source: toText(source), target: posix.resolve('/', toText(target)) };
}

function toAttachment(entry: unknown, folder: string): Attachment {
  const { source, target = source } = toLongForm(entry, 'source');
  return { source: toText(source), target: posix.resolve(folder, toText(target)) };
}
