import { X509Certificate } from 'node:crypto';

/** A certificate from a PEM file. Its validity period is in Unix milliseconds. */
export interface Certificate {
  readonly x509: X509Certificate;
  readonly begin: number;
  readonly end: number;
}

const PEM_CERTIFICATE = /-----BEGIN [A-Z0-9 ]*CERTIFICATE-----[^-]+-----END [A-Z0-9 ]*CERTIFICATE-----/g;

/** Returns the certificates in a PEM file, in file order. Skips blocks that cannot be parsed. */
export function parseCertificates(pem: Buffer): readonly Certificate[] {
  return (pem.toString('latin1').match(PEM_CERTIFICATE) ?? []).flatMap((block) => {
    try {
      const x509 = new X509Certificate(block);
      return { x509, begin: Date.parse(x509.validFrom), end: Date.parse(x509.validTo) };
    } catch {
      return [];
    }
  });
}

/**
 * Returns the chain of signatures from `certificate` to a self-signed certificate in `trusted`, or undefined if
 * there is none. If there are several, as when a CA was reissued with the same key, returns the chain that
 * stays valid longest. Used by `TlsFiles` for warnings only: OpenSSL verifies the actual connections.
 */
export function findChain(
  certificate: Certificate,
  intermediates: readonly Certificate[],
  trusted: readonly Certificate[],
): readonly Certificate[] | undefined {
  const extend = (chain: readonly Certificate[], { x509 }: Certificate): (readonly Certificate[])[] => {
    const isRoot = x509.subject === x509.issuer && x509.verify(x509.publicKey);
    if (isRoot) return trusted.some((root) => root.x509.raw.equals(x509.raw)) ? [chain] : [];
    return [...trusted, ...intermediates]
      .filter((issuer) => !chain.includes(issuer))
      .filter((issuer) => x509.checkIssued(issuer.x509) && x509.verify(issuer.x509.publicKey))
      .flatMap((issuer) => extend([...chain, issuer], issuer));
  };
  return extend([certificate], certificate).sort((a, b) => findFirstToEnd(b).end - findFirstToEnd(a).end)[0];
}

/** Returns the certificate that expires first; on a tie, the first in `chain`, which must not be empty. */
export function findFirstToEnd(chain: readonly Certificate[]): Certificate {
  return chain.reduce((first, next) => (next.end < first.end ? next : first));
}
