/** The states of external client connections that are failing, waiting or subscribed. */
import type { NodeIndex } from './WorldInput.ts';

export type ExternalClientState =
  /** The client keeps getting the error named in `about`. */
  | 'refused'
  /**
   * The client was delayed within the last few seconds by another client's slow command, which is
   * named in `about`.
   */
  | 'behind'
  /** The client is connected to a master that has been failed over. */
  | 'replaced'
  /** The node has temporarily paused all commands or all writes (CLIENT PAUSE, manual failover). */
  | 'paused'
  /** The client is waiting in the blocking command named in `about`. */
  | 'blocked'
  /** The client is subscribed to the channels and patterns listed in `about`. */
  | 'subscribed';

/** All connections to one node that are in the same state. */
export interface ExternalClientGroup {
  readonly node: NodeIndex;
  readonly state: ExternalClientState;
  readonly about: string;
  /** Number of connections or, for `refused`, of error replies. */
  readonly count: number;
  /**
   * The first few clients, identified by their CLIENT SETNAME name or else by address. In the
   * `behind` state, this is the client that sent the slow command.
   */
  readonly callers: readonly string[];
  /** Duration of the slow command, or 0 if there is none. */
  readonly lastedUs: number;
}
