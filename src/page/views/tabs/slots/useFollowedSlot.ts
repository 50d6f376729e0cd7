import { useState } from 'react';
import { runUntilNext } from '../../../store/time/runUntilNext.ts';
import type { SlotMoves } from './useMoves.ts';
import { useSession } from '../../../store/session/context.ts';

interface FollowedSlot {
  /** The slot whose keys the user is stepping through, which may already be closed. */
  readonly slot: number | null;
  readonly presses: number;
  readonly next: () => void;
}

/** *Next keys* stops before each batch of a slot's keys, and then at the end of that slot's migration. */
export function useFollowedSlot({ operator, open }: SlotMoves): FollowedSlot {
  const session = useSession();
  const [followed, setFollowed] = useState({ slot: -1, done: -Infinity, presses: 0 });
  const done = operator?.done ?? 0;
  // The job counts the followed slot as done, so any further slot means that the run has moved on.
  const slot = done === followed.done || done === followed.done + 1 ? followed.slot : null;
  const next = (): void => {
    const presses = followed.presses + 1;
    const current = open.find(
      (one) => (slot ?? one.slot) === one.slot && one.sides.some(({ keyCount }) => keyCount > 0),
    );
    if (current === undefined || session.state.transport.playing) {
      setFollowed({ slot: -1, done: -Infinity, presses });
      return void runUntilNext(session, 'keys.migrating');
    }
    setFollowed({ slot: current.slot, done, presses });
    // redis-cli opens the next slot only when it has closed this one on every master.
    void runUntilNext(session, 'keys.migrating', 'slot.importing');
  };
  return { slot, presses: followed.presses, next };
}
