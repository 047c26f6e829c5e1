import { IncomingMessage } from 'node:http';

/**
 * Once Socket.IO listens for upgrades, node:http passes it every offer of one, and it hangs up on all but its own.
 * This request hides other offers, such as the `h2c` of `curl --http2`, so that it is served as a plain one.
 * Node 20 has no `shouldUpgradeCallback` for that.
 */
export class ControllerRequest extends IncomingMessage {
  /** Only declared, because the base constructor already calls the setter. */
  declare offersUpgrade: boolean;

  get upgrade(): boolean {
    if (!this.offersUpgrade || this.method === 'CONNECT') return this.offersUpgrade;
    return (
      this.url?.startsWith('/socket.io/') === true && this.headers.upgrade?.toLowerCase() === 'websocket'
    );
  }

  set upgrade(offersUpgrade: boolean) {
    this.offersUpgrade = offersUpgrade;
  }
}
