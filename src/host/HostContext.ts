/** The context in which the host's handlers of requests work. */
import type {
  Answer,
  RequestName,
  Requests,
  ViewWants,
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
  wants: ViewWants;
  readonly port: HostPort;
  readonly engine: Engine;
  /** Calls `go` when the engine has all that `payload` may need, mostly at once; or with why it has not. */
  whenReadyFor(payload: unknown, go: (refusal: RequestError | null) => void): void;
  openRun(setup: RunSetup, inputs: readonly TimedInput[]): Session;
}
