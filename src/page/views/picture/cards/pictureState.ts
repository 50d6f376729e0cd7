/** Reads what a picture shows from its run. */
import { PreviousOwners } from '../../../charts/slots/PreviousOwners.ts';
import type { SlowSegmentName } from '../../../../content/lessons/slowSegments.ts';
import { hidesRiskAt, withheldAt } from '../../../../content/lessons/withheld.ts';
import { behaviourOf } from '../../../store/behaviourOf.ts';
import { hidesCause } from '../../../store/challenge/rules.ts';
import { lessonStore, shownParts, isLessonOpen } from '../../../store/lesson/lesson.ts';
import { pageClockStore } from '../../../store/time/rendering.ts';
import { slowSegmentNow } from '../../../store/time/slowMotion.ts';
import { traceStore } from '../../../store/trace.ts';
import type { RunAtMoment } from './CardsMoment.ts';
import { isRunCovered } from '../../../store/isRunCovered.ts';
import { layoutStore } from '../../../store/layout.ts';
import { wantedSubject } from '../../../store/subject.ts';
import { consoleStore } from '../../../store/console/consoleLog.ts';
import { isNarrowNow } from '../../../ui/useMedia.ts';
import { terminalStore } from '../../../store/terminal/terminals.ts';
import { youStore } from '../../../store/you/youBox.ts';
import { leftNode } from '../leftNode.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { perRun } from '../../../store/session/scoped.ts';
import { hasTyped } from '../../../store/console/onTypedCommand.ts';

export interface PicturePlayback {
  readonly isPlaying: boolean;
  /** Virtual seconds per real second, or 0 for as fast as possible. */
  readonly speed: number;
  readonly slowSegment: SlowSegmentName | null;
  /** Whether the user cannot watch the picture, in which case nothing in it needs to move. */
  readonly isCovered?: boolean;
  /** The time in the video that is being rendered. It replaces the wall clock. */
  readonly videoMs?: number;
}

const ownersOf = perRun(() => ({ previous: new PreviousOwners(), epoch: -1 }));

/** Returns null until the run has reported its state. */
export function readShownRun(session: RunSession): RunAtMoment | null {
  const { workspace, frames } = session;
  const { setup, summary } = session.state;
  const { list: trace, epoch } = traceStore.get(session);
  const lesson = lessonStore.get(workspace);
  if (setup === null || summary === null || frames.latest === null) return null;
  const owners = ownersOf(session);
  if (owners.epoch !== epoch) owners.previous.reset();
  owners.epoch = epoch;
  owners.previous.readUntil(trace.events, summary.nowUs);
  const isInLesson = isLessonOpen(lesson) || lesson.stepParts !== null;
  return {
    setup,
    summary,
    frame: frames.latest,
    trace,
    previousOwners: owners.previous.owners,
    withheld: lesson.state === null ? 'nothing' : withheldAt(lesson.state),
    hidesRisk: lesson.state !== null && hidesRiskAt(lesson.state),
    hidesCause: hidesCause(lesson),
    shown: shownParts(lesson),
    ...(workspace.isInteractive && {
      subject: wantedSubject(session),
      canSend: behaviourOf(setup).hasConsole && !isInLesson,
      leftNode: leftNode(session),
      isConsoleOpen: isConsoleInUse(session) && !isInLesson,
    }),
  };
}

export function readPlayback({ workspace, state }: RunSession): PicturePlayback {
  const { playing, speed } = state.transport;
  const slowSegment = slowSegmentNow(workspace);
  const clock = pageClockStore.get(workspace);
  if (clock === null) return { isPlaying: playing, speed, slowSegment, isCovered: isRunCovered() };
  return { isPlaying: clock.speed > 0, slowSegment, ...clock };
}

/** Calls the listener when the picture may have changed. Returns a function that unsubscribes. */
export function subscribeToPicture(session: RunSession, listener: () => void): () => void {
  const stops = [
    session.subscribe(({ summary, setup, transport }, before) => {
      const isToggled = transport.playing !== before.transport.playing;
      if (summary !== before.summary || setup !== before.setup || isToggled) listener();
    }),
    lessonStore.subscribe(session.workspace, listener),
    pageClockStore.subscribe(session.workspace, listener),
    layoutStore.subscribe(listener),
    terminalStore.subscribe(
      session,
      (now, before) => now.isAtConsole !== before.isAtConsole && listener(),
    ),
    youStore.subscribe(session, (now, before) => now.isUsed !== before.isUsed && listener()),
    consoleStore.subscribe(
      session,
      (now, before) => hasTyped(now) !== hasTyped(before) && listener(),
    ),
  ];
  return () => stops.forEach((stop) => stop());
}

function isConsoleInUse(session: RunSession): boolean {
  if (youStore.get(session).isUsed || layoutStore.getState().showsScenarioKeys) return true;
  if (!hasTyped(consoleStore.get(session))) return false;
  const { openDocks, sheetTab, workbenchPart } = layoutStore.getState();
  if (workbenchPart !== 'terminal' || !terminalStore.get(session).isAtConsole) return false;
  return isNarrowNow() ? sheetTab === 'console' : openDocks.includes('console');
}
