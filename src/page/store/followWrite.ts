/** Makes the picture follow a write of the simulated clients, in place of the latest typed write. */
import type { PiledWrite } from '../../model/protocol/Marks.ts';
import { requestOrNotify } from './actions.ts';
import { onTypedCommand } from './console/onTypedCommand.ts';
import { isLessonOpen, lessonStore } from './lesson/lesson.ts';
import { subscribeToSections } from './link/subscriptions.ts';
import { seek } from './time/seek.ts';
import type { RunSession } from './session/session.ts';
import { perRun } from './session/scoped.ts';

const followingOf = perRun(() => ({ stops: [] as readonly (() => void)[] }));

/** A simulation with real clients cannot be rewound, and a lesson controls its own time. */
export function canFollowWrites(session: RunSession): boolean {
  return !session.state.isLive && !isLessonOpen(lessonStore.get(session.workspace));
}

/** Pauses the run at the write's acknowledgement, and follows the write from there. */
export function followWrite(session: RunSession, { serial, ackedAtUs }: PiledWrite): void {
  if (!canFollowWrites(session)) return;
  stopFollowingWrite(session);
  void requestOrNotify(session, 'transport.pause', null);
  seek(session, ackedAtUs);
  followingOf(session).stops = [
    subscribeToSections(session.workspace, { followedWrite: serial }),
    onTypedCommand(session, () => stopFollowingWrite(session)),
    session.subscribe(({ isClosed, transport, branches }, before) => {
      // In a history that differs before the write, its serial belongs to another write.
      const isOtherHistory = branches.some(
        ({ id, parent, forkedAtUs }) =>
          id === transport.branch &&
          id !== before.transport.branch &&
          (parent !== before.transport.branch || forkedAtUs < ackedAtUs),
      );
      if (isClosed || isOtherHistory) stopFollowingWrite(session);
    }),
  ];
}

export function stopFollowingWrite(session: RunSession): void {
  const following = followingOf(session);
  for (const stop of following.stops) stop();
  following.stops = [];
}
