/** Where a picture gets its run from: the open run, or one side of a comparison. */
import { PreviousOwners } from '../../../charts/slots/PreviousOwners.ts';
import type { SlowSegmentName } from '../../../../content/lessons/slowSegments.ts';
import { hidesRiskAt, withheldAt } from '../../../../content/lessons/withheld.ts';
import { behaviourOf } from '../../../store/behaviourOf.ts';
import { hidesCause } from '../../../store/challenge/rules.ts';
import { lessonStore, shownParts, isLessonOpen } from '../../../store/lesson/lesson.ts';
import type { FrameBuffer } from '../../../store/link/FrameBuffer.ts';
import { frames } from '../../../store/link/link.ts';
import { runStore } from '../../../store/run.ts';
import { renderingStore } from '../../../store/time/rendering.ts';
import { slowSegmentNow } from '../../../store/time/slowMotion.ts';
import { traceStore } from '../../../store/trace.ts';
import type { RunAtMoment } from './CardsMoment.ts';
import { isRunCovered } from '../../../store/isRunCovered.ts';
import { layoutStore } from '../../../store/layout.ts';
import { wantedSubject } from '../../../store/subject.ts';
import { consoleStore, type ConsoleLogState } from '../../../store/console/consoleLog.ts';
import { isNarrowNow } from '../../../ui/useMedia.ts';
import { terminalStore } from '../../../store/terminal/terminals.ts';
import { youStore } from '../../../store/you/youBox.ts';
import { leftNode } from '../leftNode.ts';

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

export interface PictureSource {
  readonly frames: FrameBuffer;
  /** Whether the user can select and act on the nodes, which is true of the open run only. */
  readonly isInteractive: boolean;
  /** Returns null until the run has reported its state. */
  readonly read: () => RunAtMoment | null;
  readonly playback: () => PicturePlayback;
  /** Calls the listener when a new summary has arrived. Returns a function that unsubscribes. */
  readonly subscribe: (listener: () => void) => () => void;
}

const previous = new PreviousOwners();
let readFor = '';

export const OPEN_RUN: PictureSource = {
  frames,
  isInteractive: true,
  read: () => {
    const { setup, summary, generation } = runStore.getState();
    const { list: trace, epoch } = traceStore.getState();
    const lesson = lessonStore.getState();
    if (setup === null || summary === null || frames.latest === null) return null;
    if (readFor !== `${generation}/${epoch}`) previous.reset();
    readFor = `${generation}/${epoch}`;
    const isInLesson = isLessonOpen(lesson) || lesson.editedParts !== null;
    previous.readUntil(trace.events, summary.nowUs);
    return {
      setup,
      summary,
      frame: frames.latest,
      trace,
      previousOwners: previous.owners,
      withheld: lesson.state === null ? 'nothing' : withheldAt(lesson.state),
      hidesRisk: lesson.state !== null && hidesRiskAt(lesson.state),
      hidesCause: hidesCause(lesson),
      shown: shownParts(lesson),
      subject: wantedSubject(),
      canSend: behaviourOf(setup).hasConsole && !isInLesson,
      leftNode: leftNode(),
      isConsoleOpen: isConsoleInUse() && !isInLesson,
    };
  },
  playback: () => {
    const { playing, speed } = runStore.getState().transport;
    const slowSegment = slowSegmentNow();
    const video = renderingStore.getState();
    if (video === null)
      return { isPlaying: playing, speed, slowSegment, isCovered: isRunCovered() };
    return { isPlaying: video.speed > 0, speed: video.speed, slowSegment, videoMs: video.atMs };
  },
  subscribe: (listener) => {
    const stops = [
      runStore.subscribe(({ summary, setup, transport }, before) => {
        const isToggled = transport.playing !== before.transport.playing;
        if (summary !== before.summary || setup !== before.setup || isToggled) listener();
      }),
      lessonStore.subscribe(listener),
      renderingStore.subscribe(listener),
      layoutStore.subscribe(listener),
      terminalStore.subscribe(
        (state, before) => state.isAtConsole !== before.isAtConsole && listener(),
      ),
      youStore.subscribe((state, before) => state.isUsed !== before.isUsed && listener()),
      consoleStore.subscribe((state, before) => hasTyped(state) !== hasTyped(before) && listener()),
    ];
    return () => stops.forEach((stop) => stop());
  },
};

function isConsoleInUse(): boolean {
  if (youStore.getState().isUsed || layoutStore.getState().showsScenarioKeys) return true;
  if (!hasTyped(consoleStore.getState())) return false;
  const { openDocks, sheetTab, workbenchPart } = layoutStore.getState();
  if (workbenchPart !== 'terminal' || !terminalStore.getState().isAtConsole) return false;
  return isNarrowNow() ? sheetTab === 'console' : openDocks.includes('console');
}

function hasTyped({ entries }: ConsoleLogState): boolean {
  return entries.some(({ kind }) => kind === 'prompt');
}
