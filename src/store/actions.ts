/** The person's actions on the run; refusals become a notice, never an exception. */
import type {
  Answer,
  RequestName,
  Requests,
  RunOpened,
  RequestError,
} from '../protocol/messages.ts';
import type { CountedSetup } from '../protocol/CountedSetup.ts';
import { expandSetup } from '../formats/setup/expandSetup.ts';
import { FEW_NODES_MAX } from '../protocol/Frame.ts';
import type { RunSetup, WorkloadSetup } from '../protocol/RunSetup.ts';
import type { TimedInput, WorldInput } from '../protocol/WorldInput.ts';
import { dropClockStep } from './link/applyTransport.ts';
import { topologyOf } from '../formats/setup/countSetup.ts';
import { cursorStore } from './time/cursor.ts';
import { noteDeed } from './lesson/lesson.ts';
import { isolateNames } from './isolateNames.ts';
import { askHost } from './link/link.ts';
import { endNotice, endNotices, notify } from './notices.ts';
import { runStore } from './run.ts';
import { clearSelection, selectNode } from './selection.ts';
import { beginConsole } from './console/consoleLog.ts';
import { lookThrough, EVERYONE } from './layout.ts';

/** Orders that say whether the run plays. */
const STEERING: ReadonlySet<RequestName> = new Set([
  'transport.play',
  'transport.pause',
  'transport.runUntil',
  'transport.step',
]);
let timesSteered = 0;

/** For work that ends by playing: tells whether the user has played, paused or stepped since this call. */
export function watchSteering(): () => boolean {
  const before = timesSteered;
  return () => timesSteered !== before;
}

/** Asks and tells the person when it was refused. */
export async function order<K extends RequestName>(
  name: K,
  payload: Requests[K][0],
): Promise<Answer<Requests[K][1]>> {
  if (STEERING.has(name)) timesSteered++;
  const answer = await askHost(name, payload);
  if (answer.ok) endNotice('deed');
  // A crash has a screen of its own, which may come a moment after this answer.
  const isTold = runStore.getState().phase === 'crashed';
  if (!answer.ok && !isTold && answer.error.code !== 'crashed') notifyRefusal(answer.error);
  return answer;
}

/** Refusals of a live world have sentences of their own. */
function notifyRefusal({ code, params = {}, text }: RequestError): void {
  const isOfLive = code.startsWith('live');
  // A bound that a person met has a sentence of its own.
  notify(
    isOfLive ? code : `error.${params['bound'] ?? code}`,
    isOfLive ? 'calm' : 'bad',
    params,
    text,
  );
}

/** @returns false when it was refused */
export async function giveInput(input: WorldInput): Promise<boolean> {
  cursorStore.setState({ atUs: null });
  return noteGiven(await order('input.give', input), [input]);
}

/** Gives several inputs as one deed, in one moment. @returns false when nothing came of it */
export async function giveTogether(inputs: readonly WorldInput[]): Promise<boolean> {
  const [first] = inputs;
  if (first !== undefined && inputs.length === 1) return giveInput(first);
  cursorStore.setState({ atUs: null });
  return noteGiven(await order('input.giveAll', inputs), inputs);
}

function noteGiven(
  answer: Answer<Requests['input.give'][1]>,
  inputs: readonly WorldInput[],
): boolean {
  if (answer.ok && answer.value.branched) notify('branched', 'calm');
  if (answer.ok) inputs.forEach(noteDeed);
  return answer.ok;
}

/** @returns false when it was refused */
export async function setWorkload(workload: WorkloadSetup): Promise<boolean> {
  const answer = await order('workload.set', workload);
  if (answer.ok && answer.value.branched) notify('branched', 'calm');
  if (answer.ok) noteDeed({ type: 'workload.set', workload });
  return answer.ok;
}

export function togglePlaying(): void {
  const { playing } = runStore.getState().transport;
  cursorStore.setState({ atUs: null });
  void order(playing ? 'transport.pause' : 'transport.play', null);
}

let speedOrdered: number | null = null;

export function setSpeed(speed: number): void {
  speedOrdered = speed;
  void order('transport.speed', { speed }).then(() => {
    if (speedOrdered === speed) speedOrdered = null;
  });
}

/** The speed last asked for: a key pressed again must not wait until the host says that it has it. */
export function wantedSpeed(): number {
  return speedOrdered ?? runStore.getState().transport.speed;
}

export function switchBranch(branch: number): void {
  endNotice('branch');
  void order('branch.switch', { branch });
}

/** A formed cluster refuses every command for its first two seconds; by then replicas are in sync, too. */
const SETTLED_US = 4_000_000;
/** More nodes would take longer to compute than a person likes to wait. */
const QUICK_NODES = 12;

/**
 * The moment at which a new run is opened: a small cluster when it serves, its boot a rewind away; others at their
 * start.
 */
function settledAtUs(setup: RunSetup): number {
  const isFormed = topologyOf(setup).start === 'formed';
  const isQuick =
    isFormed && setup.processes.length <= QUICK_NODES && setup.workload.replay === null;
  return isQuick ? SETTLED_US : 0;
}

/** Opens a run, forgets everything that pointed into the former one, and sets it in motion. */
export async function openRun(
  wanted: RunSetup | CountedSetup,
  inputs: readonly TimedInput[] = [],
  momentUs: number | null = null,
): Promise<boolean> {
  const setup = 'topology' in wanted ? expandSetup(wanted) : wanted;
  const atUs = momentUs ?? settledAtUs(setup);
  const wasSteered = watchSteering();
  // A crowd takes seconds to start, and more to come to its moment: that way is shown with its own setup.
  const isSlow = setup.processes.length > FEW_NODES_MAX;
  if (isSlow) notify('starting');
  const answer = await order('run.open', { setup, inputs, atUs: isSlow ? 0 : atUs });
  if (!answer.ok) return false;
  becomeOpened(answer.value);
  if (isSlow) await order('transport.seek', { atUs });
  if (!wasSteered()) void order('transport.play', null);
  return true;
}

/** Joins the world that the host has going. */
export async function attachRun(): Promise<void> {
  const answer = await askHost('run.attach', null);
  if (answer.ok) becomeOpened(answer.value);
}

/** Forgets everything that pointed into the former run. */
export function becomeOpened(opened: RunOpened): void {
  dropClockStep();
  endNotices();
  // The first master is selected: the dangerous button is live from the first second. A crowd is seen as a whole first.
  clearSelection();
  const { length } = opened.summary.nodes;
  selectNode(length > 0 && length <= FEW_NODES_MAX ? 0 : null);
  beginConsole();
  lookThrough(EVERYONE);
  cursorStore.setState({ atUs: null, hoverAtUs: null });
  runStore.setState((state) => ({
    phase: 'running',
    setup: opened.setup,
    summary: isolateNames(opened.summary),
    sharedNote: opened.shared ?? null,
    sharedTitle: null,
    // The person no longer waits for the run that could not be opened.
    linkError: null,
    crash: null,
    diagnosis: null,
    survey: null,
    generation: state.generation + 1,
  }));
}
