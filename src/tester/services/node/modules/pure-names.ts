/**
 * The globals and exports that services get unchanged. All others are simulated or refused, also those that a later Node
 * adds. Add a name only after reading what it does with time, threads, files and sockets.
 */
export const PURE_NAMES = {
  globalThis: `
    AbortController AggregateError Array ArrayBuffer AsyncDisposableStack Atomics BigInt BigInt64Array
    BigUint64Array Blob Boolean Buffer ByteLengthQueuingStrategy CloseEvent CountQueuingStrategy Crypto
    CryptoKey CustomEvent DOMException DataView DisposableStack Error ErrorEvent EvalError Event
    EventTarget File Float16Array Float32Array Float64Array FormData Headers Infinity Int16Array
    Int32Array Int8Array Iterator JSON Map MessageEvent MessagePort NaN Navigator Number Object
    Performance PerformanceEntry PerformanceMark PerformanceMeasure PerformanceObserverEntryList
    PerformanceResourceTiming Promise Proxy QuotaExceededError RangeError ReadableByteStreamController
    ReadableStream ReadableStreamBYOBReader ReadableStreamBYOBRequest ReadableStreamDefaultController
    ReadableStreamDefaultReader ReferenceError Reflect RegExp Request Response Set SharedArrayBuffer
    Storage String SubtleCrypto SuppressedError Symbol SyntaxError TextDecoder TextDecoderStream
    TextEncoder TextEncoderStream TransformStream TransformStreamDefaultController TypeError URIError
    URL URLPattern URLSearchParams Uint16Array Uint32Array Uint8Array Uint8ClampedArray WeakMap WeakSet
    WritableStream WritableStreamDefaultController WritableStreamDefaultWriter atob btoa decodeURI
    decodeURIComponent encodeURI encodeURIComponent escape isFinite isNaN parseFloat parseInt
    structuredClone undefined unescape`,
  crypto: `
    Certificate Cipheriv Decipheriv DiffieHellman DiffieHellmanGroup ECDH Hash Hmac KeyObject Sign Verify
    X509Certificate argon2Sync checkPrimeSync constants createCipheriv createDecipheriv
    createDiffieHellman createDiffieHellmanGroup createECDH createHash createHmac createMac
    createPrivateKey createPublicKey createSecretKey createSign createVerify generateKeyPairSync
    generateKeySync generatePrimeSync getCipherInfo getCiphers getCurves getDiffieHellman getFips
    getHashes getMacs hash hkdfSync parsePKCS12 pbkdf2Sync privateDecrypt privateEncrypt publicDecrypt
    publicEncrypt scryptSync secureHeapUsed setEngine setFips timingSafeEqual`,
  http: `
    CloseEvent IncomingMessage METHODS MessageEvent OutgoingMessage STATUS_CODES _connectionListener
    isValidHeaderName isValidHeaderValue setMaxIdleHTTPParsers validateHeaderName validateHeaderValue
    websocketMask websocketUnmask`,
  url: `
    URL URLPattern URLSearchParams Url domainToASCII domainToUnicode fileURLToPath fileURLToPathBuffer
    format parse resolve resolveObject urlToHttpOptions`,
  util: `
    MIMEParams MIMEType TextDecoder TextEncoder _errnoException _exceptionWithHostPort _extend aborted
    callbackify convertProcessSignalToExitCode diff format formatWithOptions getCallSites
    getSystemErrorMap getSystemErrorMessage getSystemErrorName inherits inspect isArray isDeepStrictEqual
    isPartialDeepStrictEqual markPromiseAsHandled parseEnv promisify setTraceSigInt
    stripVTControlCharacters toUSVString transferableAbortController transferableAbortSignal types`,
  zlib: `
    ZipBuffer ZipEntry brotliCompressSync brotliDecompressSync codes constants crc32 crc32c
    createZipArchive createZipArchiveSync deflateRawSync deflateSync getMaxZipContentSize gunzipSync
    gzipSync inflateRawSync inflateSync setMaxZipContentSize unzipSync zstdCompressSync
    zstdDecompressSync`,
};

/** Returns the listed exports of a module, and its constants. */
export function pickPure(name: keyof typeof PURE_NAMES, realModule: object): object {
  const pureNames = new Set(PURE_NAMES[name].split(/\s+/));
  return Object.fromEntries(
    Object.entries(realModule).filter(([key, value]) => pureNames.has(key) || Object(value) !== value),
  );
}
