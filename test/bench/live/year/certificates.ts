import { execFileSync } from 'node:child_process';
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Client } from '../../../../src/cluster/client/client.ts';

/** A CA, and the certificate that all nodes share. Needs OpenSSL. */
export class Certificates {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
  readonly #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
    this.ca = join(folder, 'ca.pem');
    this.cert = join(folder, 'node.pem');
    this.key = join(folder, 'node.key');
    this.#openssl('req -x509 -newkey rsa:2048 -nodes -days 365 -subj /CN=year-ca -keyout ca.key -out ca.pem');
    writeFileSync(join(folder, 'names.txt'), 'subjectAltName=DNS:localhost,IP:127.0.0.1\n');
    this.renew();
  }

  /** Replaces the files as cert-manager and certbot do: each at once, one after the other. */
  renew(): void {
    this.#openssl('req -newkey rsa:2048 -nodes -subj /CN=node -keyout next.key -out next.csr');
    this.#openssl(
      'x509 -req -in next.csr -CA ca.pem -CAkey ca.key -CAcreateserial -days 30 -extfile names.txt -out next.pem',
    );
    renameSync(join(this.#folder, 'next.key'), this.key);
    renameSync(join(this.#folder, 'next.pem'), this.cert);
  }

  createClient(nodes: readonly string[]): Client {
    return new Client({ nodes, ca: readFileSync(this.ca, 'utf8') });
  }

  #openssl(args: string): void {
    execFileSync('openssl', args.split(' '), { cwd: this.#folder, stdio: 'ignore' });
  }
}
