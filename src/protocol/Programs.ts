/** Connections of programs that are not simply served: who waits for what, and who listens where. */
import type { NodeIndex } from './WorldInput.ts';

export type ProgramState =
  /** Answered the error `about` over and over. */
  | 'refused'
  /** Its node was, within the last seconds, busy with another caller's command `about`. */
  | 'behind'
  /** It talks to a master that the others have replaced. */
  | 'replaced'
  /** Its node takes no commands, or no writes, for now (CLIENT PAUSE, a hand-over). */
  | 'paused'
  /** It waits in the command `about`, as it asked to. */
  | 'blocked'
  /** It listens to the channels and patterns `about`. */
  | 'subscribed';

/** All connections to one node of which the same is to be said. */
export interface ProgramGroup {
  readonly node: NodeIndex;
  readonly state: ProgramState;
  readonly about: string;
  /** Connections; for `refused`, answers. */
  readonly count: number;
  /** The first of them, by their CLIENT SETNAME, else their address; for `behind`, who sent the slow command. */
  readonly callers: readonly string[];
  /** How long the slow command took; 0 = there is none. */
  readonly lastedUs: number;
}
