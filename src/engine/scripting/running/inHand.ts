/** For whom Lua is working, and what that costs. Never alive between events, so not part of any state. */
import { afterFailure } from '../../kernel/failure.ts';
import type { World } from '../../kernel/World.ts';
import type { ServerState } from '../../server/ServerState.ts';
import { meter } from '../lua/meter.ts';
import type { LibraryFunction, ScriptRun } from '../ScriptingState.ts';

/** A script's turn. */
export interface Turn {
  readonly world: World;
  readonly server: ServerState;
  readonly run: ScriptRun;
  /** What a step costs, µs. */
  readonly stepUs: number;
  /** `meter.left` when the server was last charged. */
  charged: number;
}

/** A library's code is being run. */
export interface Registration {
  readonly server: ServerState;
  readonly functions: Map<string, LibraryFunction>;
}

export const inHand: { turn: Turn | null; registration: Registration | null } = {
  turn: null,
  registration: null,
};

afterFailure(() => {
  inHand.turn = null;
  inHand.registration = null;
});

/** A step of Lua on the recorded machine, µs: `for i = 1, 1e8 do x = x + i end` is 2e8 of them. */
export const STEP_US = 0.004;

/** The steps taken so far become time of the server. */
export function chargeSteps(turn: Turn): void {
  turn.server.cpuUs += (turn.charged - meter.left) * turn.stepUs;
  turn.charged = meter.left;
}
