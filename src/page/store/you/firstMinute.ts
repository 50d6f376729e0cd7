/** Runs the first minute on the open run: it keeps the step current, and performs the user's moves. */
import { decideStep } from '../../../content/lessons/firstMinute/decideStep.ts';
import {
  alignFreshStart,
  findFreshStart,
  type FreshStart,
} from '../../../content/lessons/firstMinute/freshStart.ts';
import { inputsOfMove } from '../../../content/lessons/firstMinute/inputsOfMove.ts';
import {
  findOwnKey,
  newRound,
  type OwnKey,
} from '../../../content/lessons/firstMinute/ownWrite.ts';
import { planPreparation } from '../../../content/lessons/firstMinute/preparation.ts';
import {
  PAUSING_STEPS,
  type FirstMinuteMove,
  type Round,
  type FirstMinuteScene,
  type FirstMinuteStep,
  type FirstMinuteTopic,
} from '../../../content/lessons/firstMinute/FirstMinuteStep.ts';
import type { WorldInput } from '../../../model/protocol/WorldInput.ts';
import { giveTogether, openRun, requestOrNotify } from '../actions.ts';
import { consoleStore, setConsoleNode } from '../console/consoleLog.ts';
import { restoreConsole } from '../console/restoreConsole.ts';
import { stopFollowingWrite } from '../followWrite.ts';
import { openWhatWouldHaveHelped } from '../helped/openWhatWouldHaveHelped.ts';
import { openDialog, showCentreTab } from '../layout.ts';
import { notify } from '../notices.ts';
import { refreshSummary } from '../refreshSummary.ts';
import { factsOfNow, nodeFactsStore } from '../nodeFacts.ts';
import type { RunState } from '../run.ts';
import { ACTUAL_STATE, clearSelection, showViewOf } from '../selection.ts';
import { chooseSubject } from '../subject.ts';
import { slowMotionStore } from '../time/slowMotion.ts';
import { isPast } from '../time/toNow.ts';
import { guidedStore, type FirstMinutePosition } from './guided.ts';
import { sendCommand } from './sendCommand.ts';
import { sendLine } from './sendLine.ts';
import { showRecordedCommands, youStore } from './youBox.ts';
import type { RunSession, Workspace } from '../session/session.ts';
import { perRun } from '../session/scoped.ts';

/** The speed of the waits in which there is little to see. */
const HURRIED_SPEED = 4;
/** The screen time in which a waiting write reaches its replica. */
const ARRIVAL_S = 2;
const FIRST_KEY: OwnKey = { key: 'name', shard: 0 };

const watchingOf = perRun(() => ({ stops: [] as readonly (() => void)[] }));

export async function startFirstMinute(session: RunSession): Promise<void> {
  if (guidedStore.get(session).isBusy) return;
  leaveFirstMinute(session);
  showCentreTab(session, 'overview');
  chooseSubject('automatic');
  clearSelection(session);
  slowMotionStore.set(session.workspace, { segments: [], keyFrames: [] });
  watchRun(session);
  await whileBusy(session, async () => {
    await requestOrNotify(session, 'transport.speed', { speed: 1 });
    await beginRound(session, 'crash');
  });
}

/** Continues the lesson in a run that has just been restored. */
export async function resumeFirstMinute(
  session: RunSession,
  { round, start, branch }: FirstMinutePosition,
): Promise<void> {
  leaveFirstMinute(session);
  watchRun(session);
  guidedStore.set(session, { position: { round, start, branch } });
  if (session.inputs.some(({ atUs, input }) => atUs >= round.fromUs && 'console' in input))
    showRecordedCommands(session);
  await refreshSummary(session);
  const step = updateStep(session);
  if (step !== null && !isPast(session.state)) setPace(session, step, false);
}

function watchRun(session: RunSession): void {
  guidedStore.set(session, { hasStarted: true });
  watchingOf(session).stops = [
    session.subscribe((run, before) => onRunChange(session, run, before)),
    nodeFactsStore.subscribe(session, () => queueMicrotask(() => followRun(session))),
  ];
}

/** Leaves the run as it is. */
export function leaveFirstMinute(session: RunSession): void {
  const watching = watchingOf(session);
  if (watching.stops.length === 0) return;
  for (const stop of watching.stops) stop();
  watching.stops = [];
  guidedStore.set(session, { lesson: null, position: null });
  void session.ask('transport.hurry', { speed: 1 });
}

export async function makeMove(workspace: Workspace, move: FirstMinuteMove): Promise<void> {
  const { lesson, isBusy } = guidedStore.get(workspace.session);
  if (lesson === null || isBusy) return;
  if (move.kind === 'share') return openDialog('share');
  if (move.kind === 'finish') return leaveFirstMinute(workspace.session);
  if (move.kind === 'remedies') {
    leaveFirstMinute(workspace.session);
    return openWhatWouldHaveHelped();
  }
  if (move.kind === 'reopen') return startInNewRun(workspace);
  if (move.kind === 'arrive') return playDelay(workspace.session);
  if (move.kind === 'continue') {
    await requestOrNotify(workspace.session, 'transport.play', null);
    return;
  }
  if (move.kind !== 'write' && move.kind !== 'send')
    return whileBusy(workspace.session, () => changeRun(workspace.session, move, lesson.round));
  const draft = move.kind === 'write' ? youStore.get(workspace.session).draft.trim() : '';
  guidedStore.set(workspace.session, { isBusy: true });
  await (draft === ''
    ? sendCommand(workspace.session, move.argv, move.node)
    : sendLine(workspace.session, draft));
  await refreshSummary(workspace.session);
  guidedStore.set(workspace.session, { isBusy: false });
  followRun(workspace.session);
}

async function playDelay(session: RunSession): Promise<void> {
  const { summary } = session.state;
  const legs = summary
    ? [{ untilUs: summary.nowUs + summary.settings.replicationDelayUs, seconds: ARRIVAL_S }]
    : [];
  await requestOrNotify(session, 'transport.glide', { legs, stops: false });
}

async function startInNewRun(workspace: Workspace): Promise<void> {
  const { setup } = workspace.session.state;
  if (setup !== null && (await openRun(workspace, setup)))
    await startFirstMinute(workspace.session);
}

async function changeRun(session: RunSession, move: FirstMinuteMove, round: Round): Promise<void> {
  if (move.kind === 'next') return beginRound(session, move.topic);
  if (move.kind === 'retry') return beginRound(session, round.topic);
  if (move.kind === 'return') {
    stopFollowingWrite(session);
    await requestOrNotify(session, 'transport.seek', { atUs: session.state.transport.headUs });
    return;
  }
  if (move.kind === 'isolate') setConsoleNode(session, move.node);
  const scene = readScene(session);
  if (scene !== null) await give(session, inputsOfMove(scene, move));
}

async function beginRound(session: RunSession, topic: FirstMinuteTopic): Promise<void> {
  stopFollowingWrite(session);
  await refreshSummary(session);
  const tree = await session.ask('branch.tree', null);
  const before = readScene(session);
  if (before === null || !tree.ok) return;
  const { branches, branch, atUs } = tree.value;
  const inputs = branches[branch]?.inputs ?? [];
  const current = guidedStore.get(session).position;
  const key = current ? findOwnKey(before.summary, current.round) : FIRST_KEY;
  const start = current ? alignFreshStart(current.start, inputs) : findFreshStart(inputs, atUs);
  const needsBranch = start.inputs.length < inputs.length;
  if (needsBranch && !(await branchAt(session, start))) return;
  const scene = readScene(session);
  if (scene === null) return;
  if (needsBranch && current === null) notify('freshBranch', 'info');
  const round = newRound(scene.summary, topic, key);
  guidedStore.set(session, {
    position: { round, start, branch: needsBranch ? branches.length : branch },
  });
  youStore.set(session, { hasCommand: false });
  await give(session, planPreparation(scene, round));
}

/** Continues from the start on a new branch. The run so far stays in the list of branches. */
async function branchAt(session: RunSession, { atUs, inputs }: FreshStart): Promise<boolean> {
  const { entries } = consoleStore.get(session);
  // The new branch lacks any replica that a round has added.
  clearSelection(session);
  showViewOf(session, ACTUAL_STATE);
  setConsoleNode(session, 0);
  const later = inputs.filter((one) => one.atUs >= atUs);
  const answer = await requestOrNotify(session, 'run.again', { atUs, inputs: later });
  await restoreConsole(session, { entries, node: 0, underWay: 'nothing' });
  await refreshSummary(session);
  return answer.ok;
}

async function give(session: RunSession, inputs: readonly WorldInput[]): Promise<void> {
  if (inputs.length > 0) await giveTogether(session, inputs);
}

/** Changes the run while it is paused, so that the next step sees the whole change and nothing later. */
async function whileBusy(session: RunSession, change: () => Promise<void>): Promise<void> {
  guidedStore.set(session, { isBusy: true });
  await requestOrNotify(session, 'transport.pause', null);
  await refreshSummary(session);
  await change();
  await refreshSummary(session);
  guidedStore.set(session, { isBusy: false });
  const step = updateStep(session);
  if (step !== null) setPace(session, step, true);
}

function onRunChange(session: RunSession, run: RunState, before: RunState): void {
  const { branch } = run.transport;
  const current = guidedStore.get(session).position;
  const isOnEarlierBranch = branch < before.transport.branch && branch < (current?.branch ?? 0);
  if (run.isClosed || isOnEarlierBranch) return leaveFirstMinute(session);
  if (run.summary !== before.summary || run.branches !== before.branches) followRun(session);
}

function followRun(session: RunSession): void {
  const { lesson, position: current, isBusy, replay } = guidedStore.get(session);
  if (lesson === null || isBusy || replay !== null) return;
  const run = session.state;
  // Undo, or an action after a rewind, can end the history before the round began.
  const headUs = Math.max(run.transport.headUs, run.summary?.nowUs ?? 0);
  if (current !== null && headUs < current.round.fromUs)
    guidedStore.set(session, {
      position: { ...current, round: { ...current.round, fromUs: headUs } },
    });
  const step = updateStep(session);
  if (step !== null && step.id !== lesson.step.id && !isPast(run) && !run.transport.seeking)
    setPace(session, step, false);
}

function updateStep(session: RunSession): FirstMinuteStep | null {
  const scene = readScene(session);
  const current = guidedStore.get(session).position;
  if (!scene || !current) return null;
  const lesson = { ...current, step: decideStep(scene, current.round) };
  if (JSON.stringify(lesson) !== JSON.stringify(guidedStore.get(session).lesson))
    guidedStore.set(session, { lesson });
  return lesson.step;
}

/** @param resumes whether the run also plays at a step that waits for the user */
function setPace(session: RunSession, { id, moves }: FirstMinuteStep, resumes: boolean): void {
  const speed = id === 'syncing' || id === 'rejoining' ? HURRIED_SPEED : 1;
  const stopsRun = moves.length > 0 && PAUSING_STEPS.has(id);
  void session.ask('transport.hurry', { speed });
  // Unlike play and pause, this request also ends the slow motion of a command.
  if (stopsRun || resumes || moves.length === 0)
    void session.ask('transport.glide', { legs: [], stops: stopsRun });
}

/** Returns null once the user has left the lesson. */
function readScene(session: RunSession): FirstMinuteScene | null {
  const { summary } = session.state;
  if (summary === null || watchingOf(session).stops.length === 0) return null;
  const change = session.inputs.findLast(
    ({ atUs, input }) => atUs <= summary.nowUs && !('console' in input),
  );
  return { summary, nodes: factsOfNow(session), changedAtUs: change?.atUs ?? 0 };
}
