/** The context that is passed to the simulation worker's request handlers. */
import type {
  Answer,
  RequestName,
  Requests,
  ViewSubscription,
  RequestError,
} from '../protocol/messages.ts';
import type { RunSetup } from '../protocol/RunSetup.ts';
import type { TimedInput } from '../protocol/WorldInput.ts';
import type { Engine } from '../engine/Engine.ts';
import type { HostPort } from './HostPort.ts';
import type { Session } from './Session.ts';

export type Reply<K extends RequestName> = (answer: Answer<Requests[K][1]>) => void;

export interface HostContext {
  readonly session: Session | null;
  wants: ViewSubscription;
  readonly port: HostPort;
  readonly engine: Engine;
  /**
   * Calls `go` once the engine has loaded everything that `payload` may need (usually immediately),
   * or with an error if loading fails.
   */
  whenReadyFor(payload: unknown, go: (refusal: RequestError | null) => void): void;
  openRun(setup: RunSetup, inputs: readonly TimedInput[]): Session;
}
