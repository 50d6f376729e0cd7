/** Sends the commands of the command box through the console, and plays their round trip slowly. */
import { commandText } from '../../../model/formats/lessons/readableText.ts';
import type { ConsoleForecast } from '../../../model/protocol/ConsoleState.ts';
import type { PlaybackSegment } from '../../../model/protocol/messages.ts';
import type { ConsoleCommand, NodeIndex, WorldInput } from '../../../model/protocol/WorldInput.ts';
import { giveTogether, requestOrNotify, watchPlaybackControl } from '../actions.ts';
import { breaksRules } from '../challenge/rules.ts';
import { appendEntry, consoleStore, echoUnread, rememberLine } from '../console/consoleLog.ts';
import { LISTENING } from '../console/submitConsoleLine.ts';
import { askHost } from '../link/link.ts';
import { factsOfNow } from '../nodeFacts.ts';
import { oneAtATime } from '../oneAtATime.ts';
import { runStore } from '../run.ts';
import { selectionStore } from '../selection.ts';
import { isMotionReduced } from '../settings.ts';
import { branchKeyOf, slowMotionStore } from '../time/slowMotion.ts';
import { chooseNode } from './chooseNode.ts';
import { youStore } from './youBox.ts';
import { guidedStore } from './guided.ts';

/** The screen time of one message, and the most for all the messages of a command. */
const MESSAGE_S = 0.5;
const TRIP_S_MAX = 2.5;
/** A new connection and a request take three messages. A blocked command is shown for that long. */
const REQUEST_MESSAGES = 3;

const inTurn = oneAtATime();
/** Whether the run is playing only to show the previous command. */
let isAboutToPause = (): boolean => false;

/**
 * A paused run advances to the reply, and pauses again.
 *
 * @returns false if the command was rejected
 */
export function sendCommand(argv: readonly string[], wanted?: NodeIndex): Promise<boolean> {
  return inTurn(async () => {
    const { isLive, transport, generation } = runStore.getState();
    // The first minute pauses at the reply to its write, however slow the page is.
    const isAwaited = guidedStore.getState().lesson?.step.moves[0]?.kind === 'write';
    const playsOn = transport.playing && !isAboutToPause() && !isAwaited;
    const node = findNode(wanted);
    const command: ConsoleCommand = {
      type: 'console.command',
      console: 0,
      node,
      argv,
      follow: true,
    };
    if (breaksRules([command])) return false;
    if (isLive) return give(command, consoleStore.getState().underWay !== 'nothing');
    await requestOrNotify('transport.pause', null);
    const wasSteered = watchPlaybackControl();
    const isSameRun = (): boolean => runStore.getState().generation === generation;
    const before = await askHost('console.forecast', null);
    const isGiven =
      isSameRun() && (await give(command, before.ok && needsNewConnection(before.value)));
    const after = await askHost('console.forecast', null);
    if (after.ok && isSameRun() && !wasSteered()) await playTrip(planTrip(after.value), playsOn);
    return isGiven;
  });
}

function findNode(wanted: NodeIndex | undefined): NodeIndex {
  const { summary } = runStore.getState();
  const node = wanted ?? consoleStore.getState().node;
  const isSelected = selectionStore.getState().node === node;
  return summary === null ? node : chooseNode(summary, factsOfNow(), node, isSelected);
}

function needsNewConnection({ answeredUs, state }: ConsoleForecast): boolean {
  return answeredUs === null || state === 'closed' || state === 'listening';
}

/** @param reconnects whether Ctrl-C first closes the console's connection */
async function give(command: ConsoleCommand, reconnects: boolean): Promise<boolean> {
  const { underWay } = consoleStore.getState();
  const line = commandText(command.argv);
  const isListening = LISTENING.includes(command.argv[0]?.toLowerCase() ?? '');
  if (!reconnects) echoUnread();
  else if (underWay !== 'nothing') appendEntry('note', '^C');
  rememberLine(line);
  consoleStore.setState({
    node: command.node,
    isFollowing: true,
    unread: [line],
    underWay: isListening ? 'messages' : 'answer',
  });
  echoUnread();
  const interrupt: readonly WorldInput[] = reconnects
    ? [{ type: 'console.interrupt', console: 0 }]
    : [];
  const isGiven = await giveTogether([...interrupt, command]);
  if (isGiven) youStore.setState({ isUsed: true });
  else consoleStore.setState({ underWay });
  return isGiven;
}

function planTrip({ fromUs, answeredUs }: ConsoleForecast): PlaybackSegment {
  const latencyUs = Math.max(1, runStore.getState().setup?.network.latencyUs ?? 0);
  const untilUs = answeredUs ?? fromUs + REQUEST_MESSAGES * latencyUs;
  const seconds = Math.min(TRIP_S_MAX, ((untilUs - fromUs) / latencyUs) * MESSAGE_S);
  return { untilUs, seconds: isMotionReduced() ? 0 : seconds };
}

/** The slow motion of a failover continues after the trip. */
async function playTrip(trip: PlaybackSegment, playsOn: boolean): Promise<void> {
  const rest = slowMotionStore
    .getState()
    .segments.filter(({ untilUs }) => playsOn && untilUs > trip.untilUs);
  const branch = branchKeyOf(runStore.getState());
  isAboutToPause = () => {
    const run = runStore.getState();
    return (
      !playsOn &&
      branchKeyOf(run) === branch &&
      run.transport.legsLeft > 0 &&
      run.transport.nowUs <= trip.untilUs
    );
  };
  await askHost('transport.glide', { legs: [trip, ...rest], stops: !playsOn });
}
