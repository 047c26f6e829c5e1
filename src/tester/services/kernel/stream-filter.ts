/**
 * Stands between a program and its TCP connection, on the program's own host, and translates the bytes of both
 * directions. Texts have one character for each byte.
 */
export interface StreamFilter {
  /** Takes what the program writes. Returns what is sent in its place, and what the program gets back at once. */
  write(bytes: string): { readonly sent: string; readonly reply: string };
  /** Takes what the peer has sent. Returns what the program reads. */
  read(bytes: string): string;
  /** Returns what the program reads last when the peer has ended. */
  end(): string;
}
