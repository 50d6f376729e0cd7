/** Replays one lost write in the picture. It only moves through the run's history, and then returns. */
import { planLossStory } from '../../../analysis/runs/headline/planLossStory.ts';
import { FEW_NODES_MAX } from '../../../model/protocol/Frame.ts';
import { requestOrNotify } from '../actions.ts';
import { canFollowWrites, followWrite, stopFollowingWrite } from '../followWrite.ts';
import { layoutStore, showCentreTab } from '../layout.ts';
import { historyKeyOf } from '../run.ts';
import { isMotionReduced } from '../settings.ts';
import { showLoss } from '../showLoss.ts';
import { chooseSubject } from '../subject.ts';
import { slowMotionStore } from '../time/slowMotion.ts';
import { traceStore } from '../trace.ts';
import { guidedStore } from './guided.ts';
import type { RunSession } from '../session/session.ts';
import { perRun } from '../session/scoped.ts';

/** The screen time from one stop to the next. */
const PASSAGE_S = 1.2;

interface Origin {
  readonly atUs: number;
  readonly wasPlaying: boolean;
  readonly restoreLayout: () => void;
  readonly stopWatching: () => void;
}

const replayingOf = perRun(() => ({ origin: null as Origin | null }));

/** Shows the chart instead where the run cannot be rewound, or its picture has no single writes. */
export async function replayLoss(session: RunSession): Promise<void> {
  const replaying = replayingOf(session);
  if (replaying.origin !== null) return;
  const { summary, transport } = session.state;
  const isDrawn =
    summary !== null && summary.nodes.length <= FEW_NODES_MAX && canFollowWrites(session);
  const story = isDrawn ? planLossStory(summary, traceStore.get(session).list.events) : null;
  if (story === null) return showLoss(session);
  slowMotionStore.set(session.workspace, { segments: [], keyFrames: [] });
  await requestOrNotify(session, 'transport.pause', null);
  const tree = await session.ask('branch.tree', null);
  if (!tree.ok || replaying.origin !== null || session.state.isClosed) return;
  const { atUs } = tree.value;
  const history = historyKeyOf(session.state);
  // A user who acts in the past, or plays beyond the starting point, stays there.
  const stopWatching = session.subscribe((run) => {
    if (run.isClosed || historyKeyOf(run) !== history || run.transport.nowUs > atUs)
      closeReplay(session);
  });
  replaying.origin = {
    atUs,
    wasPlaying: transport.playing,
    restoreLayout: showPicture(session),
    stopWatching,
  };
  guidedStore.set(session, { replay: story });
  followWrite(session, story.write);
}

function showPicture(session: RunSession): () => void {
  const { centreTab, sheetTab, subject } = layoutStore.getState();
  showCentreTab(session, 'overview');
  chooseSubject('writes');
  return () => {
    showCentreTab(session, centreTab);
    layoutStore.setState({ sheetTab, subject });
  };
}

export async function playToStop(session: RunSession, atUs: number): Promise<void> {
  const { playing } = session.state.transport;
  if (playing || isMotionReduced()) await requestOrNotify(session, 'transport.seek', { atUs });
  else
    await requestOrNotify(session, 'transport.glide', {
      legs: [{ untilUs: atUs, seconds: PASSAGE_S }],
      stops: true,
    });
}

/** Returns to the time, the tab and the playback state from which the replay started. */
export async function endLossReplay(session: RunSession): Promise<void> {
  const replaying = replayingOf(session);
  if (replaying.origin === null) return;
  const { atUs, wasPlaying } = replaying.origin;
  stopFollowingWrite(session);
  await requestOrNotify(session, 'transport.seek', { atUs });
  closeReplay(session);
  if (wasPlaying) await requestOrNotify(session, 'transport.play', null);
}

function closeReplay(session: RunSession): void {
  const replaying = replayingOf(session);
  replaying.origin?.stopWatching();
  replaying.origin?.restoreLayout();
  replaying.origin = null;
  stopFollowingWrite(session);
  guidedStore.set(session, { replay: null });
}
