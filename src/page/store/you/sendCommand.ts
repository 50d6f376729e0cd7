/** Sends the commands of the command box through the console, and plays their round trip slowly. */
import { commandText } from '../../../model/formats/lessons/readableText.ts';
import type { ConsoleForecast } from '../../../model/protocol/ConsoleState.ts';
import type { PlaybackSegment } from '../../../model/protocol/messages.ts';
import type { ConsoleCommand, NodeIndex, WorldInput } from '../../../model/protocol/WorldInput.ts';
import { giveTogether, requestOrNotify, watchPlaybackControl } from '../actions.ts';
import { breaksRules } from '../challenge/rules.ts';
import { appendEntry, consoleStore, echoUnread, rememberLine } from '../console/consoleLog.ts';
import { LISTENING } from '../console/submitConsoleLine.ts';
import { factsOfNow } from '../nodeFacts.ts';
import { oneAtATime } from '../oneAtATime.ts';
import { selectionStore } from '../selection.ts';
import { isMotionReduced } from '../settings.ts';
import { branchKeyOf, slowMotionStore } from '../time/slowMotion.ts';
import { chooseNode } from './chooseNode.ts';
import { youStore } from './youBox.ts';
import { guidedStore } from './guided.ts';
import type { RunSession } from '../session/session.ts';
import { perRun } from '../session/scoped.ts';

/** The screen time of one message, and the most for all the messages of a command. */
const MESSAGE_S = 0.5;
const TRIP_S_MAX = 2.5;
/** A new connection and a request take three messages. A blocked command is shown for that long. */
const REQUEST_MESSAGES = 3;

const sendingOf = perRun(() => ({
  inTurn: oneAtATime(),
  /** Whether the run is playing only to show the previous command. */
  isAboutToPause: (): boolean => false,
}));

/**
 * A paused run advances to the reply, and pauses again.
 *
 * @returns false if the command was rejected
 */
export function sendCommand(
  session: RunSession,
  argv: readonly string[],
  wanted?: NodeIndex,
): Promise<boolean> {
  const sending = sendingOf(session);
  return sending.inTurn(async () => {
    const { isLive, transport } = session.state;
    // The first minute pauses at the reply to its write, however slow the page is.
    const isAwaited = guidedStore.get(session).lesson?.step.moves[0]?.kind === 'write';
    const playsOn = transport.playing && !sending.isAboutToPause() && !isAwaited;
    const node = findNode(session, wanted);
    const command: ConsoleCommand = {
      type: 'console.command',
      console: 0,
      node,
      argv,
      follow: true,
    };
    if (breaksRules(session.workspace, [command])) return false;
    if (isLive) return give(session, command, consoleStore.get(session).underWay !== 'nothing');
    await requestOrNotify(session, 'transport.pause', null);
    const wasSteered = watchPlaybackControl(session.workspace);

    const before = await session.ask('console.forecast', null);
    const isGiven =
      !session.state.isClosed &&
      (await give(session, command, before.ok && needsNewConnection(before.value)));
    const after = await session.ask('console.forecast', null);
    if (after.ok && !wasSteered()) await playTrip(session, planTrip(session, after.value), playsOn);
    return isGiven;
  });
}

function findNode(session: RunSession, wanted: NodeIndex | undefined): NodeIndex {
  const { summary } = session.state;
  const node = wanted ?? consoleStore.get(session).node;
  const isSelected = selectionStore.get(session).node === node;
  return summary === null ? node : chooseNode(summary, factsOfNow(session), node, isSelected);
}

function needsNewConnection({ answeredUs, state }: ConsoleForecast): boolean {
  return answeredUs === null || state === 'closed' || state === 'listening';
}

/** @param reconnects whether Ctrl-C first closes the console's connection */
async function give(
  session: RunSession,
  command: ConsoleCommand,
  reconnects: boolean,
): Promise<boolean> {
  const { underWay } = consoleStore.get(session);
  const line = commandText(command.argv);
  const isListening = LISTENING.includes(command.argv[0]?.toLowerCase() ?? '');
  if (!reconnects) echoUnread(session);
  else if (underWay !== 'nothing') appendEntry(session, 'note', '^C');
  rememberLine(session, line);
  consoleStore.set(session, {
    node: command.node,
    isFollowing: true,
    unread: [line],
    underWay: isListening ? 'messages' : 'answer',
  });
  echoUnread(session);
  const interrupt: readonly WorldInput[] = reconnects
    ? [{ type: 'console.interrupt', console: 0 }]
    : [];
  const isGiven = await giveTogether(session, [...interrupt, command]);
  if (isGiven) youStore.set(session, { isUsed: true });
  else consoleStore.set(session, { underWay });
  return isGiven;
}

function planTrip(session: RunSession, { fromUs, answeredUs }: ConsoleForecast): PlaybackSegment {
  const latencyUs = Math.max(1, session.state.setup?.network.latencyUs ?? 0);
  const untilUs = answeredUs ?? fromUs + REQUEST_MESSAGES * latencyUs;
  const seconds = Math.min(TRIP_S_MAX, ((untilUs - fromUs) / latencyUs) * MESSAGE_S);
  return { untilUs, seconds: isMotionReduced() ? 0 : seconds };
}

/** The slow motion of a failover continues after the trip. */
async function playTrip(
  session: RunSession,
  trip: PlaybackSegment,
  playsOn: boolean,
): Promise<void> {
  const rest = slowMotionStore
    .get(session.workspace)
    .segments.filter(({ untilUs }) => playsOn && untilUs > trip.untilUs);
  const branch = branchKeyOf(session.state);
  sendingOf(session).isAboutToPause = () => {
    const run = session.state;
    return (
      !playsOn &&
      branchKeyOf(run) === branch &&
      run.transport.legsLeft > 0 &&
      run.transport.nowUs <= trip.untilUs
    );
  };
  await session.ask('transport.glide', { legs: [trip, ...rest], stops: !playsOn });
}
