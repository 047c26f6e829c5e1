/** Offers TLS for the databases and stand-ins of a scenario: to each connection that goes to one, and as trust to each command. */

import { LOOPBACK_ADDRESS } from '../../../plan/addresses.ts';
import { type DatabaseName, isDatabase, isStandIn, type ProcessPlan } from '../../../plan/services.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { StreamFilter } from '../../kernel/stream-filter.ts';
import { formatAuthority, issueServerCertificate } from './certificates.ts';
import { TlsFilter } from './filter.ts';
import { StartTlsFilter } from './start-tls.ts';

const AUTHORITY_PATH = '/run/orrery-ca.pem';
/** Read by OpenSSL and Go, by Node, and by libpq. */
const TRUST_VARIABLES = ['SSL_CERT_FILE', 'NODE_EXTRA_CA_CERTS', 'PGSSLROOTCERT'];
const HTTPS_TRUST_VARIABLES = ['REQUESTS_CA_BUNDLE', 'CURL_CA_BUNDLE', 'AWS_CA_BUNDLE'];
const SUBMISSION_PORT = 587;

/** By their names. */
const certificates = new Map<string, Buffer>();

/** Returns the variables, and the files by absolute path, with which a command trusts these services. */
export function describeTrust(
  plans: readonly ProcessPlan[],
): Record<'env' | 'files', Readonly<Record<string, string>>> | undefined {
  if (!plans.some((plan) => isDatabase(plan) || isStandIn(plan))) return undefined;
  const names = plans.some(isStandIn) ? [...TRUST_VARIABLES, ...HTTPS_TRUST_VARIABLES] : TRUST_VARIABLES;
  return {
    env: Object.fromEntries(names.map((name) => [name, AUTHORITY_PATH])),
    files: { [AUTHORITY_PATH]: formatAuthority() },
  };
}

/** Returns a function that gives a filter to the connections that go to a database of these plans, by service. */
export function offerTls(plans: Readonly<Record<string, ProcessPlan>>) {
  return (kernel: Kernel, host: number, port: number): StreamFilter | undefined => {
    const plan = plans[kernel.names.plans[host - 1]?.process?.service ?? ''];
    if (plan?.use === 'http') return createFilter(kernel, host);
    if (plan?.use === 'smtp')
      return new StartTlsFilter(() => createFilter(kernel, host), port === SUBMISSION_PORT);
    return plan !== undefined && isDatabase(plan) && plan.port === port
      ? createFilter(kernel, host, plan.use)
      : undefined;
  };
}

function createFilter(kernel: Kernel, host: number, use?: DatabaseName): StreamFilter {
  const hostName = kernel.names.getName(host);
  const getCertificate = (): Buffer => {
    const { service = '', aliases = [] } = kernel.names.plans[host - 1]?.process ?? {};
    const names = [
      service,
      hostName,
      ...aliases,
      'localhost',
      kernel.names.getAddress(host),
      LOOPBACK_ADDRESS,
    ];
    return certificates.getOrInsertComputed(names.join(), () => issueServerCertificate(names));
  };
  const onFailure = (reason: string): void =>
    kernel.recordOnce({ kind: 'warned', text: `${kernel.hostName} gets no TLS to ${hostName}: ${reason}` });
  return new TlsFilter({ use, getCertificate, onFailure });
}
