import { MIGRATES } from './application.ts';
import { type Application, chooseFreeName, type Draft } from './draft.ts';
import { toCommand } from './shell-line.ts';

/** Returns the draft with its migrations as services, and with what each application waits for. */
export function withStartOrder(draft: Draft): Draft {
  const servers = [...draft.servers, ...draft.mailServers].map(({ name }) => name);
  const hasDatabase = draft.servers.some(({ kind }) => kind !== 'redis');
  const isMigrated = draft.applications.some(
    ({ command, isJob, migrates }) => MIGRATES.test(command) || (isJob && migrates),
  );
  // A worker neither listens nor ends, so a wait for it would never be over.
  const awaitable = draft.applications
    .filter(({ port, ready, isJob, command }) => port ?? ready ?? (isJob || MIGRATES.test(command)))
    .map(({ name }) => name);
  const applications: Application[] = [];
  const jobsByFolder = new Map<string, string>();
  for (const application of draft.applications) {
    const { cwd, command } = application;
    const migration = isMigrated ? undefined : application.migration;
    if (migration !== undefined && hasDatabase && !jobsByFolder.has(cwd)) {
      const name = chooseFreeName(
        { ...draft, applications: [...draft.applications, ...applications] },
        'migrate',
      );
      const job = { port: undefined, ready: undefined, hosts: undefined, aliases: [], after: servers };
      applications.push({
        ...application,
        ...job,
        name,
        comments: ['Creates the tables, and ends.'],
        command: migration,
      });
      jobsByFolder.set(cwd, name);
    }
    // A file of SQLite is on the application's own host. `prepare` would not get its variables.
    const seed = application.name === draft.seeded ? application.seed : undefined;
    const before = hasDatabase ? [] : [migration ?? [], seed ?? []].flat();
    applications.push({
      ...application,
      // Under Compose, an application that starts before its database is often just restarted.
      after: [
        jobsByFolder.get(cwd) ?? servers,
        application.after.filter((name) => awaitable.includes(name)),
      ].flat(),
      command: before.length === 0 ? command : toCommand([...before, `exec ${command}`].join(' && ')),
    });
  }
  return { ...draft, applications, seeded: hasDatabase ? draft.seeded : undefined };
}
