import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import PostalMime from 'postal-mime';
import { SMTPServer, type SMTPServerOptions } from 'smtp-server';

interface Mail {
  readonly from: string;
  readonly to: readonly string[];
  readonly subject: string;
  readonly text: string;
  readonly html: string;
  readonly links: readonly string[];
}

const SMTP_PORTS = new Set([25, 465, 587, 1025, 2525, Number(process.env['PORT'] ?? 25)]);
const HTTP_PORTS = [80, 8025].filter((port) => !SMTP_PORTS.has(port));
/** A worker may send the mail some time after the request. */
const WAIT_MS = 30_000;
const POLL_MS = 100;

const mails: Mail[] = [];

async function keep(raw: Buffer, to: readonly string[]): Promise<void> {
  const { from, subject = '', text = '', html = '' } = await PostalMime.parse(raw);
  const anchors = [...html.matchAll(/<a\s[^>]*?href=["']?(https?:[^\s"'>]+)/gi)].map(([, link = '']) =>
    link
      .replace(/&#(x?[\da-f]+);/gi, (_, code) => String.fromCharCode(Number(`0${code}`)))
      .replaceAll('&amp;', '&'),
  );
  const links = new Set([...(text.match(/https?:\/\/[^\s<>"]*[^\s<>".,;:!?)\]]/g) ?? []), ...anchors]);
  mails.push({ from: from?.address ?? '', to, subject, text, html, links: [...links] });
}

const OPTIONS: SMTPServerOptions = {
  authOptional: true,
  allowInsecureAuth: true,
  disabledCommands: ['STARTTLS'],
  disableReverseLookup: true,
  onAuth: (_login, _session, done) => done(null, { user: 'any' }),
  onData(stream, { envelope }, done) {
    const chunks: Buffer[] = [];
    const to = envelope.rcptTo.map(({ address }) => address);
    stream.on('data', (chunk) => chunks.push(chunk));
    stream.on('end', () => keep(Buffer.concat(chunks), to).then(() => done(), done));
  },
};

function serve(request: IncomingMessage, response: ServerResponse, waitedMs = 0): void {
  // A plus is part of an address.
  const { pathname, searchParams } = new URL((request.url ?? '').replaceAll('+', '%2B'), 'http://mail');
  const address = searchParams.get('to')?.toLowerCase();
  const own = mails.filter(
    ({ to }) => address === undefined || to.some((one) => one.toLowerCase() === address),
  );
  const views: Readonly<Record<string, object | string | undefined>> = {
    '/messages': own,
    '/messages/latest': own.at(-1),
    '/messages/latest/link': own.at(-1)?.links[0],
  };
  const view = views[pathname];
  if (typeof view === 'string') response.end(view);
  else if (view !== undefined)
    response.setHeader('content-type', 'application/json').end(JSON.stringify(view));
  else if (!(pathname in views)) response.writeHead(404).end(`allowed: ${Object.keys(views).join(', ')}\n`);
  else if (waitedMs < WAIT_MS) setTimeout(() => serve(request, response, waitedMs + POLL_MS), POLL_MS);
  else response.writeHead(404).end(`no such mail has come in ${WAIT_MS / 1000} s\n`);
}

// A sender that is killed resets its connection.
for (const port of SMTP_PORTS) new SMTPServer(OPTIONS).on('error', () => {}).listen(port);
for (const port of HTTP_PORTS) createServer((request, response) => serve(request, response)).listen(port);
