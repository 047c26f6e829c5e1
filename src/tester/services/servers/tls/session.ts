/** The server's end of a TLS 1.3 connection: its records (RFC 8446, section 5). Bytes in, bytes out. */
import { createCipheriv, createDecipheriv } from 'node:crypto';
import { hex } from './certificates.ts';
import { answerHello, expandLabel } from './handshake.ts';

const RECORD = { changeCipher: 20, alert: 21, handshake: 22, data: 23 } as const;
const HEADER_BYTES = 5;
const TAG_BYTES = 16;
const MAX_CONTENT_BYTES = 1 << 14;
const CLOSE_NOTIFY = hex('0100');
/** The alerts bad_certificate, certificate_unknown and unknown_ca. */
const CERTIFICATE_ALERTS = [42, 46, 48];
const EMPTY = Buffer.alloc(0);

/** A fatal alert in the clear, for a client whose handshake cannot be answered. */
export const HANDSHAKE_FAILURE = frame(RECORD.alert, hex('0228'));

export class TlsSession {
  /** Set once the client has said that it does not trust the certificate. */
  isCertificateRefused = false;
  readonly #certificate: Buffer;
  /** The start of a record, and that of a ClientHello which spans records. */
  #unread: Buffer = EMPTY;
  #hello: Buffer = EMPTY;
  #ciphers:
    | { client: RecordCipher; readonly clientData: RecordCipher; readonly server: RecordCipher }
    | undefined;

  constructor(certificate: Buffer) {
    this.#certificate = certificate;
  }

  /**
   * Takes what the client has sent. Returns the data in it, and the handshake's reply.
   * @throws Error if the connection cannot go on
   */
  receive(bytes: Buffer): { readonly data: Buffer; readonly reply: Buffer } {
    const data: Buffer[] = [];
    const replies: Buffer[] = [];
    this.#unread = Buffer.concat([this.#unread, bytes]);
    for (let record = this.#takeRecord(); record !== undefined; record = this.#takeRecord()) {
      const ciphers = this.#ciphers;
      const { type, content } =
        ciphers !== undefined && record[0] === RECORD.data
          ? ciphers.client.open(record)
          : { type: record[0], content: record.subarray(HEADER_BYTES) };
      if (type === RECORD.data) data.push(content);
      else if (type === RECORD.alert)
        this.isCertificateRefused ||= CERTIFICATE_ALERTS.includes(content[1] ?? 0);
      else if (type !== RECORD.handshake) continue;
      else if (ciphers === undefined) replies.push(this.#addToHello(content));
      // The client's only other message is Finished. Nobody can have tampered with the handshake.
      else ciphers.client = ciphers.clientData;
    }
    return { data: Buffer.concat(data), reply: Buffer.concat(replies) };
  }

  /** Encrypts data for the client. */
  send(data: Buffer): Buffer {
    return this.#ciphers?.server.seal(RECORD.data, data) ?? EMPTY;
  }

  /** Returns the alert with which a server ends a connection. */
  end(): Buffer {
    return this.#ciphers?.server.seal(RECORD.alert, CLOSE_NOTIFY) ?? EMPTY;
  }

  #takeRecord(): Buffer | undefined {
    const unread = this.#unread;
    const size = unread.length < HEADER_BYTES ? Infinity : HEADER_BYTES + unread.readUInt16BE(3);
    if (unread.length < size) return undefined;
    this.#unread = unread.subarray(size);
    return unread.subarray(0, size);
  }

  #addToHello(part: Buffer): Buffer {
    const hello = Buffer.concat([this.#hello, part]);
    this.#hello = hello;
    if (hello.length < 4 || hello.length < 4 + hello.readUIntBE(1, 3)) return EMPTY;
    const { serverHello, flight, handshakeSecrets, dataSecrets } = answerHello(hello, this.#certificate);
    this.#ciphers = {
      client: new RecordCipher(handshakeSecrets.client),
      clientData: new RecordCipher(dataSecrets.client),
      server: new RecordCipher(dataSecrets.server),
    };
    return Buffer.concat([
      frame(RECORD.handshake, serverHello),
      frame(RECORD.changeCipher, Buffer.of(1)),
      new RecordCipher(handshakeSecrets.server).seal(RECORD.handshake, flight),
    ]);
  }
}

/** Encrypts or decrypts the records of one direction and phase. */
class RecordCipher {
  readonly #key: Buffer;
  readonly #iv: Buffer;
  #count = 0n;

  constructor(secret: Buffer) {
    this.#key = expandLabel(secret, 'key', EMPTY, 16);
    this.#iv = expandLabel(secret, 'iv', EMPTY, 12);
  }

  seal(type: number, bytes: Buffer): Buffer {
    const parts: Buffer[] = [];
    for (let start = 0; start < bytes.length; start += MAX_CONTENT_BYTES) {
      const inner = Buffer.concat([bytes.subarray(start, start + MAX_CONTENT_BYTES), Buffer.of(type)]);
      const header = encodeHeader(RECORD.data, inner.length + TAG_BYTES);
      const cipher = createCipheriv('aes-128-gcm', this.#key, this.#nextNonce()).setAAD(header);
      parts.push(header, cipher.update(inner), cipher.final(), cipher.getAuthTag());
    }
    return Buffer.concat(parts);
  }

  open(record: Buffer): { readonly type: number | undefined; readonly content: Buffer } {
    const cipher = createDecipheriv('aes-128-gcm', this.#key, this.#nextNonce());
    cipher.setAAD(record.subarray(0, HEADER_BYTES)).setAuthTag(record.subarray(-TAG_BYTES));
    const inner = Buffer.concat([cipher.update(record.subarray(HEADER_BYTES, -TAG_BYTES)), cipher.final()]);
    // Zeros may follow the type as padding.
    const typeIndex = inner.findLastIndex((byte) => byte !== 0);
    return { type: inner[typeIndex], content: inner.subarray(0, typeIndex) };
  }

  #nextNonce(): Buffer {
    const nonce = Buffer.from(this.#iv);
    nonce.writeBigUInt64BE(nonce.readBigUInt64BE(4) ^ this.#count, 4);
    this.#count += 1n;
    return nonce;
  }
}

function frame(type: number, content: Buffer): Buffer {
  return Buffer.concat([encodeHeader(type, content.length), content]);
}

function encodeHeader(type: number, length: number): Buffer {
  return Buffer.of(type, 3, 3, length >> 8, length & 0xff);
}
