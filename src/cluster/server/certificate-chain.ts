import { X509Certificate } from 'node:crypto';

/** A certificate from a PEM file. Its validity period is in Unix milliseconds. */
export interface Certificate {
  readonly x509: X509Certificate;
  readonly validFrom: number;
  readonly expiresAt: number;
}

const PEM_CERTIFICATE = /-----BEGIN [A-Z0-9 ]*CERTIFICATE-----[^-]+-----END [A-Z0-9 ]*CERTIFICATE-----/g;

/** Returns the certificates in a PEM file, in file order. Skips blocks that cannot be parsed. */
export function parseCertificates(pem: Buffer): readonly Certificate[] {
  return (pem.toString('latin1').match(PEM_CERTIFICATE) ?? []).flatMap((block) => {
    try {
      const x509 = new X509Certificate(block);
      return { x509, validFrom: Date.parse(x509.validFrom), expiresAt: Date.parse(x509.validTo) };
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
  // Returns every way to continue `chain`, whose last certificate is the second argument, to a trusted root.
  const findCompletions = (
    chain: readonly Certificate[],
    { x509 }: Certificate,
  ): (readonly Certificate[])[] => {
    const isRoot = x509.subject === x509.issuer && x509.verify(x509.publicKey);
    if (isRoot) return trusted.some((root) => root.x509.raw.equals(x509.raw)) ? [chain] : [];
    return (
      [...trusted, ...intermediates]
        // CAs may sign each other, so avoid cycles.
        .filter((issuer) => !chain.includes(issuer))
        .filter((issuer) => x509.checkIssued(issuer.x509) && x509.verify(issuer.x509.publicKey))
        .flatMap((issuer) => findCompletions([...chain, issuer], issuer))
    );
  };
  const getExpiry = (chain: readonly Certificate[]): number => findFirstToExpire(chain).expiresAt;
  return findCompletions([certificate], certificate).sort((a, b) => getExpiry(b) - getExpiry(a))[0];
}

/** Returns the certificate that expires first; on a tie, the first in `chain`, which must not be empty. */
export function findFirstToExpire(chain: readonly Certificate[]): Certificate {
  return chain.reduce((first, next) => (next.expiresAt < first.expiresAt ? next : first));
}
