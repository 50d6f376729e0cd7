/** User actions on the run. A rejected request shows a notice and never throws. */
import type {
  Answer,
  RequestName,
  Requests,
  RunOpened,
  RequestError,
} from '../../model/protocol/messages.ts';
import type { CountedSetup } from '../../model/protocol/CountedSetup.ts';
import { expandSetup } from '../../model/formats/setup/expandSetup.ts';
import { FEW_NODES_MAX } from '../../model/protocol/Frame.ts';
import type { RunSetup, WorkloadSetup } from '../../model/protocol/RunSetup.ts';
import type { TimedInput, WorldInput } from '../../model/protocol/WorldInput.ts';
import { topologyOf } from '../../model/formats/setup/countSetup.ts';
import { cursorStore } from './time/cursor.ts';
import { isLessonOpen, lessonStore, recordUserAction } from './lesson/lesson.ts';
import { endNotice, endNotices, notify } from './notices.ts';
import { newVisitId, saveVisit } from './visits.ts';
import { breaksRules } from './challenge/rules.ts';
import { HANG_CODES } from '../../model/protocol/programWatch.ts';
import { resetWorkbench } from './terminal/resetWorkbench.ts';
import { RUN_CLOSED, type RunSession, type Workspace } from './session/session.ts';
import { perWorkspace } from './session/scoped.ts';

/** Requests that start or stop playback. */
const PLAYBACK_REQUESTS: ReadonlySet<RequestName> = new Set([
  'transport.play',
  'transport.pause',
  'transport.runUntil',
  'transport.step',
]);
const controlsOf = perWorkspace(() => ({
  playbackControlCount: 0,
  lastPlaybackRequest: null as RequestName | null,
  pendingSpeed: null as number | null,
}));

/**
 * Returns a function that reports whether the user has played, paused or stepped since this call.
 * Used by tasks that start playback when they finish.
 */
export function watchPlaybackControl(workspace: Workspace): () => boolean {
  const controls = controlsOf(workspace);
  const before = controls.playbackControlCount;
  return () => controls.playbackControlCount !== before;
}

/** Sends a request to the simulation worker, and shows a notice if it is rejected. */
export async function requestOrNotify<K extends RequestName>(
  session: RunSession,
  name: K,
  payload: Requests[K][0],
): Promise<Answer<Requests[K][1]>> {
  const controls = controlsOf(session.workspace);
  if (PLAYBACK_REQUESTS.has(name)) {
    controls.playbackControlCount++;
    controls.lastPlaybackRequest = name;
  }
  const answer = await session.ask(name, payload);
  if (answer.ok) endNotice('action');
  // Show no notice for an engine crash, because it has its own screen, which may appear shortly
  // after this reply.
  const isReported = session.state.phase === 'crashed';
  if (!answer.ok && !isReported && answer.error.code !== 'crashed') notifyRefusal(answer.error);
  return answer;
}

/**
 * Shows a notice for a rejected request. Error codes that start with `live` come from a simulation
 * that runs in the bridge server, and have their own messages.
 */
function notifyRefusal({ code, params = {}, text }: RequestError): void {
  if (HANG_CODES.has(code) || code === RUN_CLOSED.code) return;
  const isOfLive = code.startsWith('live');
  // An error about an exceeded limit has a specific message for each limit, keyed by the error's
  // `bound` parameter.
  notify(
    isOfLive ? code : `error.${params['bound'] ?? code}`,
    isOfLive ? 'info' : 'bad',
    params,
    text,
  );
}

/** @returns false if the input was rejected */
export async function giveInput(session: RunSession, input: WorldInput): Promise<boolean> {
  if (breaksRules(session.workspace, [input])) return false;
  cursorStore.set(session, { atUs: null });
  return noteGiven(session.workspace, await requestOrNotify(session, 'input.give', input), [input]);
}

/**
 * Applies several inputs as one user action, at the same simulated time.
 *
 * @returns false if all inputs were rejected
 */
export async function giveTogether(
  session: RunSession,
  inputs: readonly WorldInput[],
): Promise<boolean> {
  const [first] = inputs;
  if (first !== undefined && inputs.length === 1) return giveInput(session, first);
  if (breaksRules(session.workspace, inputs)) return false;
  cursorStore.set(session, { atUs: null });
  return noteGiven(
    session.workspace,
    await requestOrNotify(session, 'input.giveAll', inputs),
    inputs,
  );
}

function noteGiven(
  workspace: Workspace,
  answer: Answer<Requests['input.give'][1]>,
  inputs: readonly WorldInput[],
): boolean {
  if (answer.ok && answer.value.branched) notify('branched', 'info');
  if (answer.ok) inputs.forEach((input) => recordUserAction(workspace, input));
  return answer.ok;
}

/** @returns the server's error if it rejects the value. A notice reports any other refusal. */
export async function setOnAllNodes(
  session: RunSession,
  name: string,
  value: string,
): Promise<string | null> {
  const input = { type: 'setting.set', name, value } as const;
  if (breaksRules(session.workspace, [input])) return null;
  cursorStore.set(session, { atUs: null });
  const answer = await session.ask('input.give', input);
  if (!answer.ok && answer.error.code === 'input.badSetting') return answer.error.text;
  if (!answer.ok) notifyRefusal(answer.error);
  noteGiven(session.workspace, answer, [input]);
  return null;
}

/** @returns false if the workload was rejected */
export async function setWorkload(session: RunSession, workload: WorkloadSetup): Promise<boolean> {
  if (breaksRules(session.workspace, [{ type: 'workload.set', workload }])) return false;
  const answer = await requestOrNotify(session, 'workload.set', workload);
  if (answer.ok && answer.value.branched) notify('branched', 'info');
  if (answer.ok) recordUserAction(session.workspace, { type: 'workload.set', workload });
  return answer.ok;
}

export function togglePlaying(session: RunSession): void {
  const { playing } = session.state.transport;
  cursorStore.set(session, { atUs: null });
  void requestOrNotify(session, playing ? 'transport.pause' : 'transport.play', null);
}

export function setSpeed(session: RunSession, speed: number): void {
  const controls = controlsOf(session.workspace);
  controls.pendingSpeed = speed;
  void requestOrNotify(session, 'transport.speed', { speed }).then(() => {
    if (controls.pendingSpeed === speed) controls.pendingSpeed = null;
  });
}

/**
 * Returns the most recently requested playback speed, so that repeated key presses need not wait
 * for the simulation worker to confirm it.
 */
export function requestedSpeed(session: RunSession): number {
  return controlsOf(session.workspace).pendingSpeed ?? session.state.transport.speed;
}

export function switchBranch(session: RunSession, branch: number): void {
  endNotice('branch');
  void requestOrNotify(session, 'branch.switch', { branch });
}

/**
 * The time at which a small preconfigured cluster is opened. Such a cluster rejects all commands
 * for its first two seconds, and by this time its replicas are also in sync.
 */
const SETTLED_US = 4_000_000;
/**
 * Maximum number of nodes for which the startup is simulated before the run is shown. With more,
 * the user would wait too long.
 */
const QUICK_NODES = 12;

/**
 * Returns the time at which a new run opens. A small preconfigured cluster opens once it is serving
 * (the user can rewind to its startup). Other runs open at time 0.
 */
function settledAtUs(setup: RunSetup): number {
  const isFormed = setup.processes.length > 0 && topologyOf(setup).start === 'formed';
  const isQuick =
    isFormed && setup.processes.length <= QUICK_NODES && setup.workload.replay === null;
  return isQuick ? SETTLED_US : 0;
}

/** Opens a run and starts playback. */
export async function openRun(
  workspace: Workspace,
  wanted: RunSetup | CountedSetup,
  inputs: readonly TimedInput[] = [],
  momentUs: number | null = null,
): Promise<boolean> {
  const setup = 'topology' in wanted ? expandSetup(wanted) : wanted;
  const atUs = momentUs ?? settledAtUs(setup);
  const wasSteered = watchPlaybackControl(workspace);
  // A large cluster takes seconds to start and longer to reach the target time, so open it at time
  // 0 and then seek with visible progress.
  const isSlow = setup.processes.length > FEW_NODES_MAX;
  if (isSlow) notify('starting');
  const answer = await requestOrNotify(workspace.session, 'run.open', {
    setup,
    inputs,
    atUs: isSlow ? 0 : atUs,
  });
  if (!answer.ok) return false;
  applyOpenedRun(workspace, answer.value);
  if (isSlow) await requestOrNotify(workspace.session, 'transport.seek', { atUs });
  // Opening and seeking both end paused, which cancels a press of Play during either of them.
  if (!wasSteered() || controlsOf(workspace).lastPlaybackRequest === 'transport.play')
    void requestOrNotify(workspace.session, 'transport.play', null);
  return true;
}

/** Attaches the page to the simulation that the bridge server is already running. */
export async function attachRun(workspace: Workspace): Promise<void> {
  const answer = await workspace.ask('run.attach', null);
  if (answer.ok) applyOpenedRun(workspace, answer.value);
}

/**
 * Switches the page to a newly opened run, and keeps the previous one for the browser's history.
 *
 * @param visitId the run's earlier ID, if the browser's history reopens it
 */
export function applyOpenedRun(
  workspace: Workspace,
  opened: RunOpened,
  visitId = newVisitId(),
): void {
  if (opened.replaced && !isLessonOpen(lessonStore.get(workspace)))
    saveVisit(workspace, opened.replaced);
  endNotices();
  workspace.open(opened, visitId);
  resetWorkbench(workspace.session);
  // A link or a file can open the run of a challenge before any lesson code is loaded.
  if (opened.setup.scenario.startsWith('lesson-'))
    void import('./challenge/watchDiagnosis.ts').then(({ watchDiagnosis }) =>
      watchDiagnosis(workspace),
    );
}

/**
 * Returns a random seed that is short enough to say aloud. The engine accepts any 32-bit number.
 */
export function randomSeed(): number {
  return (crypto.getRandomValues(new Uint32Array(1))[0] ?? 1) % 10_000;
}
