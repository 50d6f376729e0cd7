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
import { ACTUAL_STATE, openDialog, showCentreTab, showViewOf } from '../layout.ts';
import { askHost } from '../link/link.ts';
import { notify } from '../notices.ts';
import { refreshSummary } from '../refreshSummary.ts';
import { factsOfNow, nodeFactsStore } from '../nodeFacts.ts';
import { inputsOfBranch, runStore, type RunState } from '../run.ts';
import { clearSelection } from '../selection.ts';
import { chooseSubject } from '../subject.ts';
import { slowMotionStore } from '../time/slowMotion.ts';
import { isPast } from '../time/toNow.ts';
import { guidedStore, type FirstMinutePosition } from './guided.ts';
import { sendCommand } from './sendCommand.ts';
import { sendLine } from './sendLine.ts';
import { showRecordedCommands, youStore } from './youBox.ts';

/** The speed of the waits in which there is little to see. */
const HURRIED_SPEED = 4;
/** The screen time in which a waiting write reaches its replica. */
const ARRIVAL_S = 2;
const FIRST_KEY: OwnKey = { key: 'name', shard: 0 };

let stops: readonly (() => void)[] = [];

export async function startFirstMinute(): Promise<void> {
  if (guidedStore.getState().isBusy) return;
  leaveFirstMinute();
  showCentreTab('overview');
  chooseSubject('automatic');
  clearSelection();
  slowMotionStore.setState({ segments: [], keyFrames: [] });
  watchRun();
  await whileBusy(async () => {
    await requestOrNotify('transport.speed', { speed: 1 });
    await beginRound('crash');
  });
}

/** Continues the lesson in a run that has just been restored. */
export async function resumeFirstMinute({
  round,
  start,
  branch,
}: FirstMinutePosition): Promise<void> {
  leaveFirstMinute();
  watchRun();
  guidedStore.setState({ position: { round, start, branch } });
  if (inputsOfBranch().some(({ atUs, input }) => atUs >= round.fromUs && 'console' in input))
    showRecordedCommands();
  await refreshSummary();
  const step = updateStep();
  if (step !== null && !isPast(runStore.getState())) setPace(step, false);
}

function watchRun(): void {
  guidedStore.setState({ startedIn: runStore.getState().generation });
  stops = [
    runStore.subscribe(onRunChange),
    nodeFactsStore.subscribe(() => queueMicrotask(followRun)),
  ];
}

/** Leaves the run as it is. */
export function leaveFirstMinute(): void {
  if (stops.length === 0) return;
  for (const stop of stops) stop();
  stops = [];
  guidedStore.setState({ lesson: null, position: null });
  void askHost('transport.hurry', { speed: 1 });
}

export async function makeMove(move: FirstMinuteMove): Promise<void> {
  const { lesson, isBusy } = guidedStore.getState();
  if (lesson === null || isBusy) return;
  if (move.kind === 'share') return openDialog('share');
  if (move.kind === 'finish') return leaveFirstMinute();
  if (move.kind === 'remedies') {
    leaveFirstMinute();
    return openWhatWouldHaveHelped();
  }
  if (move.kind === 'reopen') return startInNewRun();
  if (move.kind === 'arrive') return playDelay();
  if (move.kind === 'continue') {
    await requestOrNotify('transport.play', null);
    return;
  }
  if (move.kind !== 'write' && move.kind !== 'send')
    return whileBusy(() => changeRun(move, lesson.round));
  const draft = move.kind === 'write' ? youStore.getState().draft.trim() : '';
  guidedStore.setState({ isBusy: true });
  await (draft === '' ? sendCommand(move.argv, move.node) : sendLine(draft));
  await refreshSummary();
  guidedStore.setState({ isBusy: false });
  followRun();
}

async function playDelay(): Promise<void> {
  const { summary } = runStore.getState();
  const legs = summary
    ? [{ untilUs: summary.nowUs + summary.settings.replicationDelayUs, seconds: ARRIVAL_S }]
    : [];
  await requestOrNotify('transport.glide', { legs, stops: false });
}

async function startInNewRun(): Promise<void> {
  const { setup } = runStore.getState();
  if (setup !== null && (await openRun(setup))) await startFirstMinute();
}

async function changeRun(move: FirstMinuteMove, round: Round): Promise<void> {
  if (move.kind === 'next') return beginRound(move.topic);
  if (move.kind === 'retry') return beginRound(round.topic);
  if (move.kind === 'return') {
    stopFollowingWrite();
    await requestOrNotify('transport.seek', { atUs: runStore.getState().transport.headUs });
    return;
  }
  if (move.kind === 'isolate') setConsoleNode(move.node);
  const scene = readScene();
  if (scene !== null) await give(inputsOfMove(scene, move));
}

async function beginRound(topic: FirstMinuteTopic): Promise<void> {
  stopFollowingWrite();
  await refreshSummary();
  const tree = await askHost('branch.tree', null);
  const before = readScene();
  if (before === null || !tree.ok) return;
  const { branches, branch, atUs } = tree.value;
  const inputs = branches[branch]?.inputs ?? [];
  const current = guidedStore.getState().position;
  const key = current ? findOwnKey(before.summary, current.round) : FIRST_KEY;
  const start = current ? alignFreshStart(current.start, inputs) : findFreshStart(inputs, atUs);
  const needsBranch = start.inputs.length < inputs.length;
  if (needsBranch && !(await branchAt(start))) return;
  const scene = readScene();
  if (scene === null) return;
  if (needsBranch && current === null) notify('freshBranch', 'info');
  const round = newRound(scene.summary, topic, key);
  guidedStore.setState({
    position: { round, start, branch: needsBranch ? branches.length : branch },
  });
  youStore.setState({ hasCommand: false });
  await give(planPreparation(scene, round));
}

/** Continues from the start on a new branch. The run so far stays in the list of branches. */
async function branchAt({ atUs, inputs }: FreshStart): Promise<boolean> {
  const { entries } = consoleStore.getState();
  // The new branch lacks any replica that a round has added.
  clearSelection();
  showViewOf(ACTUAL_STATE);
  setConsoleNode(0);
  const later = inputs.filter((one) => one.atUs >= atUs);
  const answer = await requestOrNotify('run.again', { atUs, inputs: later });
  await restoreConsole({ entries, node: 0, underWay: 'nothing' });
  await refreshSummary();
  return answer.ok;
}

async function give(inputs: readonly WorldInput[]): Promise<void> {
  if (inputs.length > 0) await giveTogether(inputs);
}

/** Changes the run while it is paused, so that the next step sees the whole change and nothing later. */
async function whileBusy(change: () => Promise<void>): Promise<void> {
  guidedStore.setState({ isBusy: true });
  await requestOrNotify('transport.pause', null);
  await refreshSummary();
  await change();
  await refreshSummary();
  guidedStore.setState({ isBusy: false });
  const step = updateStep();
  if (step !== null) setPace(step, true);
}

function onRunChange(run: RunState, before: RunState): void {
  const { branch } = run.transport;
  const current = guidedStore.getState().position;
  const isOnEarlierBranch = branch < before.transport.branch && branch < (current?.branch ?? 0);
  if (run.generation !== before.generation || isOnEarlierBranch) return leaveFirstMinute();
  if (run.summary !== before.summary || run.branches !== before.branches) followRun();
}

function followRun(): void {
  const { lesson, position: current, isBusy, replay } = guidedStore.getState();
  if (lesson === null || isBusy || replay !== null) return;
  const run = runStore.getState();
  // Undo, or an action after a rewind, can end the history before the round began.
  const headUs = Math.max(run.transport.headUs, run.summary?.nowUs ?? 0);
  if (current !== null && headUs < current.round.fromUs)
    guidedStore.setState({ position: { ...current, round: { ...current.round, fromUs: headUs } } });
  const step = updateStep();
  if (step !== null && step.id !== lesson.step.id && !isPast(run) && !run.transport.seeking)
    setPace(step, false);
}

function updateStep(): FirstMinuteStep | null {
  const scene = readScene();
  const current = guidedStore.getState().position;
  if (!scene || !current) return null;
  const lesson = { ...current, step: decideStep(scene, current.round) };
  if (JSON.stringify(lesson) !== JSON.stringify(guidedStore.getState().lesson))
    guidedStore.setState({ lesson });
  return lesson.step;
}

/** @param resumes whether the run also plays at a step that waits for the user */
function setPace({ id, moves }: FirstMinuteStep, resumes: boolean): void {
  const speed = id === 'syncing' || id === 'rejoining' ? HURRIED_SPEED : 1;
  const stopsRun = moves.length > 0 && PAUSING_STEPS.has(id);
  void askHost('transport.hurry', { speed });
  // Unlike play and pause, this request also ends the slow motion of a command.
  if (stopsRun || resumes || moves.length === 0)
    void askHost('transport.glide', { legs: [], stops: stopsRun });
}

/** Returns null once the user has left the lesson. */
function readScene(): FirstMinuteScene | null {
  const { summary } = runStore.getState();
  if (summary === null || stops.length === 0) return null;
  const change = inputsOfBranch().findLast(
    ({ atUs, input }) => atUs <= summary.nowUs && !('console' in input),
  );
  return { summary, nodes: factsOfNow(), changedAtUs: change?.atUs ?? 0 };
}
