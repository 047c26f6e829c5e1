/** `use: smtp` stands in for a mail catcher's image, and for the mail server that an application is set to use. */
import type { Container } from './container.ts';
import {
  type Application,
  chooseFreeName,
  type Draft,
  isNameTaken,
  listVariables,
  type Service,
} from './draft.ts';
import { getImageName } from './images.ts';

const MAIL_SERVER =
  /^(mail(hog|pit|dev|catcher|crab)|smtp(4dev)?|(fake-)?smtp-server|papercut\S*|postfix|exim4?)( |$)/;
const HOST_NAME = /^(\w*(?:MAIL|MAILER|SMTP)_?)(?:HOST|SERVER)$/i;
/** The stand-in listens on all of them. */
export const MAIL_PORTS = [25, 465, 587, 1025, 2525];

export function isMailServer({ image, entrypoint, command }: Container): boolean {
  return [getImageName(image), entrypoint, command].some((text) => MAIL_SERVER.test(text));
}

export function addMailServer(draft: Draft, comments: string[]): Service {
  const server = { name: chooseFreeName(draft, 'mail'), aliases: [], comments };
  draft.mailServers.push(server);
  return server;
}

/** Mail is sent on demand, so a start does not show where it goes. */
export function connectMail(draft: Draft, application: Application): void {
  const variables = listVariables(application);
  for (const [name, value] of variables) {
    const prefix = HOST_NAME.exec(name)?.[1];
    if (prefix === undefined || value === '') continue;
    const host = value.toLowerCase();
    const isThere = isNameTaken(draft, host);
    if (isThere && draft.mailServers.length === 0) continue;
    const server =
      draft.mailServers[0] ?? addMailServer(draft, [`A variable of ${application.name} names it.`]);
    const port = Number(variables.get(`${prefix}PORT`));
    if (port > 0 && port < 2 ** 16 && !MAIL_PORTS.includes(port)) server.port ??= port;
    if (isThere) continue;
    if (/^(?!localhost$)[a-z][\w.-]*$/.test(host)) server.aliases = [...server.aliases, host];
    else application.env.set(name, server.name);
  }
}
