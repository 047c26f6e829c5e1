/** SCRAM-SHA-256, as PostgreSQL and MongoDB use it. Source: RFC 5802 and 7677. */
import { createHash, createHmac, pbkdf2Sync } from 'node:crypto';

/** Nobody eavesdrops in a simulation, and a run must repeat. */
const NONCE = 'orrery-reads-the-data-of-a-trial';
const saltedPasswords = new Map<string, Buffer>();

export function createFirstMessage(user: string): string {
  return `n,,n=${user.replaceAll('=', '=3D').replaceAll(',', '=2C')},r=${NONCE}`;
}

export function createFinalMessage(first: string, challenge: string, password: string): string {
  const fields = new Map(challenge.split(',').map((field) => [field[0], field.slice(2)]));
  const [salt = '', rounds] = [fields.get('s'), Number(fields.get('i'))];
  const key = JSON.stringify([password, salt, rounds]);
  const salted =
    saltedPasswords.get(key) ??
    pbkdf2Sync(password.normalize('NFKC'), Buffer.from(salt, 'base64'), rounds, 32, 'sha256');
  saltedPasswords.set(key, salted);
  const clientKey = createHmac('sha256', salted).update('Client Key').digest();
  const final = `c=biws,r=${fields.get('r')}`;
  const signature = createHmac('sha256', createHash('sha256').update(clientKey).digest())
    .update(`${first.slice('n,,'.length)},${challenge},${final}`)
    .digest();
  return `${final},p=${xor(clientKey, signature).toString('base64')}`;
}

export function xor(a: Buffer, b: Buffer): Buffer {
  return Buffer.from(a.map((byte, index) => byte ^ (b[index] ?? 0)));
}
