/**
 * Callbacks that resume or fail operations that were waiting for a master. `operations.ts`
 * implements them, and `routing.ts` calls them.
 */
import type { World } from '../../kernel/World.ts';

export interface ParkedOperations {
  readonly send: (world: World, op: number, endpoint: number) => void;
  /** Fails an operation because no master was found. This counts as a refused connection. */
  readonly lose: (world: World, op: number) => void;
  readonly giveUp: (world: World, op: number) => void;
}

/** The active callbacks. The defaults do nothing and are replaced once, during initialization. */
export const parkedOperations: { current: ParkedOperations } = {
  current: { send: () => undefined, lose: () => undefined, giveUp: () => undefined },
};
