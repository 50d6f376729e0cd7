/** Shows the failure detection timeout running out on each node that is waiting for a reply. */
import { positionOf, ringWidth } from '../../charts/stage/stageLayout.ts';
import { nameAt } from '../../protocol/deployment.ts';
import { FrameHeader, NodeField, ProcessState } from '../../protocol/Frame.ts';
import type { SentinelView } from '../../protocol/sentinel/SentinelView.ts';
import { isSeenByOther } from './pointOfView.ts';
import { field, type Label, type Scene } from './Scene.ts';
import { watchOf } from './watch.ts';

/** A shorter wait is not shown, because it may just be the round trip of a PING. */
const WAIT_MIN_US = 200_000;
const TOP = -Math.PI / 2;

export interface Countdown {
  readonly node: number;
  /** The peer that has not replied. */
  readonly peer: number;
  readonly timeoutUs: number;
  /** At 0, the node marks the peer PFAIL or SDOWN in its next cron tick. */
  readonly leftUs: number;
}

export function clusterCountdown(scene: Pick<Scene, 'frame'>, node: number): Countdown | null {
  const timeoutUs = field(scene, node, NodeField.awaitedTimeoutUs);
  if (timeoutUs === 0) return null;
  const peer = field(scene, node, NodeField.awaitedPeer);
  return countdown(scene, { node, peer, timeoutUs }, field(scene, node, NodeField.awaitedSinceUs));
}

export function sentinelCountdown(scene: Scene, view: SentinelView): Countdown | null {
  const { node, master: peer, silentSinceUs, downAfterMs, isSdown, tiltUntilUs } = view;
  // A Sentinel in TILT mode marks no node as down, however long it has waited.
  if (silentSinceUs < 0 || isSdown || tiltUntilUs >= 0) return null;
  return countdown(scene, { node, peer, timeoutUs: downAfterMs * 1_000 }, silentSinceUs);
}

function countdown(
  scene: Pick<Scene, 'frame'>,
  wait: Omit<Countdown, 'leftUs'>,
  sinceUs: number,
): Countdown | null {
  const waitedUs = (scene.frame.header[FrameHeader.nowUs] ?? 0) - sinceUs;
  const isRunning = field(scene, wait.node, NodeField.state) === ProcessState.up;
  if (!isRunning || waitedUs < Math.min(WAIT_MIN_US, wait.timeoutUs / 2)) return null;
  return { ...wait, leftUs: Math.max(0, wait.timeoutUs - waitedUs) };
}

export function countdownLabel({ words, summary }: Scene, wait: Countdown): Label {
  const name = nameAt(summary.nodes, wait.peer, words.translate('stage.aPeer'));
  const past = ((wait.timeoutUs - wait.leftUs) / 1_000_000).toFixed(1);
  const all = wait.timeoutUs / 1_000_000;
  const text = words.translate('sentinels.waits', { name, past, all });
  return { text, short: `${name}: ${past} / ${all} s`, tone: 'ink-2', isUrgent: true };
}

/** Draws each countdown as an arc that shrinks towards the top, outside the node's peer states. */
export function drawCountdowns(scene: Scene): void {
  const { context: c, layout, palette } = scene;
  const waits = scene.isCluster
    ? layout.places.map(({ index }) => clusterCountdown(scene, index))
    : (watchOf(scene)?.gaugeViews ?? []).map((view) => sentinelCountdown(scene, view));
  c.strokeStyle = palette.colour['ink-2'];
  for (const wait of waits) {
    const place = wait && !isSeenByOther(scene, wait.node) && positionOf(layout, wait.node);
    if (!place) continue;
    const width = ringWidth(place.radius);
    c.lineWidth = Math.max(1.5, width * 0.18);
    c.beginPath();
    const end = TOP + (Math.PI * 2 * wait.leftUs) / wait.timeoutUs;
    c.arc(place.x, place.y, place.radius + width + 1, TOP, end);
    c.stroke();
  }
}
