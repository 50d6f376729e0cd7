/**
 * Draws a line from the clients to their master, which rotates to the new master when they switch.
 * If the Sentinels already report a different master, a thinner line leads to that master.
 */
import type { Direction } from '../../charts/stage/sentinelWatch.ts';
import type { Point } from '../../charts/stage/stagePick.ts';
import { layoutRoute, type Route } from '../../charts/stage/stageRoutes.ts';
import { CLIENT_END } from '../../protocol/Frame.ts';
import { drawWords } from './drawWords.ts';
import { cross } from './packetStyle.ts';
import { clientsAlpha, type Label, type Scene } from './Scene.ts';
import { goneIn, watchOf } from './watch.ts';

const SWING_MS = 450;
const HEAD_PX = 7;

/**
 * The animation state of the line from the clients to one master: its current and previous target,
 * and when the clients switched.
 */
interface Swing {
  readonly to: number;
  readonly from: number;
  readonly sinceMs: number;
}

/** Each topology on the page has its own `motion`, and its own lines. */
const swingsOf = new WeakMap<Scene['motion'], Map<string, Swing>>();
let isMoving = false;

/**
 * Whether the line from the clients is still rotating to a new master, so that another frame must
 * be drawn even without new data.
 */
export function isSwinging(): boolean {
  return isMoving;
}

export function drawDirections(scene: Scene): void {
  isMoving = false;
  const watch = watchOf(scene);
  if (watch === null || scene.summary.clients.clients === 0) return;
  scene.context.globalAlpha = clientsAlpha(scene);
  for (const way of waysOf(scene, watch.directions)) drawWay(scene, way);
  scene.context.globalAlpha = 1;
}

/**
 * The target of a line from the clients: either the master that they are connected to, or a
 * different node that the Sentinels now report as the master.
 */
interface Way {
  /** The Sentinels' name for the master, which does not change with a failover. */
  readonly name: string;
  readonly to: number;
  readonly isMain: boolean;
}

export function waysOf(
  { summary }: Pick<Scene, 'summary'>,
  directions: readonly Direction[],
): readonly Way[] {
  const { masters } = summary.clients;
  const main = masters
    .filter(({ node }) => node >= 0)
    .map(({ name, node }) => ({ name, to: node, isMain: true }));
  const drawn = new Set(main.map(({ name }) => name));
  const answers = directions
    .filter(({ name }) => masters.length === 0 || masters.some((master) => master.name === name))
    .filter(({ name, to }) => !main.some((way) => way.name === name && way.to === to))
    .map(({ name, to }) => {
      const isMain = !drawn.has(name);
      drawn.add(name);
      return { name, to, isMain };
    });
  return [...main, ...answers];
}

/**
 * Labels the clients' symbol with the master that they use and the Sentinel that gave them its
 * address. No label is drawn if there are several masters.
 */
export function drawDirectionWords(scene: Scene): void {
  const { layout, words, summary } = scene;
  if (summary.clients.clients === 0 || layout.arrangement !== 'row') return;
  const labels: readonly Label[] = [
    { text: words.clients, tone: 'ink-2' },
    ...directionLabels(scene),
  ];
  let top = layout.clients.y + 26;
  scene.context.globalAlpha = 1;
  for (const label of labels)
    if (drawWords(scene, layout.clients, top, label)) top += layout.labelPx + 5;
}

function directionLabels(scene: Scene): readonly Label[] {
  const { translate } = scene.words;
  const { nodes, clients } = scene.summary;
  const { hasFixedAddress } = clients;
  const [master] = clients.masters;
  if (master?.isSearching === true)
    return [{ text: translate('sentinels.searching'), short: '→ ?', tone: 'suspect' }];
  const to = nodes[master?.node ?? watchOf(scene)?.directions[0]?.to ?? -1];
  if (to === undefined) return [];
  const sentinel = nodes[master?.reportedBy ?? -1]?.name;
  const how = hasFixedAddress
    ? translate('sentinels.fixedAddress')
    : sentinel === undefined
      ? translate('sentinels.sendAll')
      : translate('sentinels.sent', { name: sentinel });
  return [
    { text: how, short: '', tone: 'ink-2' },
    { text: `${to.name} ${to.ip}:${to.port}`, short: `→ ${to.name}`, tone: 'ink', isStrong: true },
  ];
}

function drawWay(scene: Scene, { name, to, isMain }: Way): void {
  const { context: c, palette } = scene;
  const way = isMain ? swingTo(scene, name, to) : wayTo(scene, to);
  if (way === null) return;
  c.strokeStyle = palette.colour.ink;
  c.lineWidth = isMain ? 2 : 1;
  c.beginPath();
  c.moveTo(way.x0, way.y0);
  c.quadraticCurveTo(way.cx, way.cy, way.x1, way.y1);
  c.stroke();
  const tip = { x: way.x1, y: way.y1 };
  if (goneIn(scene)(to)) drawCross(scene, tip);
  else drawHead(scene, tip, Math.atan2(way.y1 - way.cy, way.x1 - way.cx));
}

/**
 * Returns a route from the clients to a node that avoids other nodes and leaves space for the
 * arrowhead.
 */
function wayTo({ layout }: Scene, to: number): Route | null {
  const way = layoutRoute(layout, CLIENT_END, to, 0);
  if (way === null) return null;
  const angle = Math.atan2(way.y1 - way.cy, way.x1 - way.cx);
  const [x1, y1] = [way.x1 - HEAD_PX * Math.cos(angle), way.y1 - HEAD_PX * Math.sin(angle)];
  return { ...way, x1, y1 };
}

/**
 * Returns the current route of the animated line from the clients to their master, interpolated
 * between the previous and the new master.
 */
function swingTo(scene: Scene, name: string, to: number): Route | null {
  const swings = swingsOf.get(scene.motion) ?? new Map<string, Swing>();
  swingsOf.set(scene.motion, swings);
  const { timeMs, isMotionReduced } = scene;
  let swing = swings.get(name);
  if (swing?.to !== to) {
    swing = { to, from: swing?.to ?? to, sinceMs: timeMs };
    swings.set(name, swing);
  }
  const share = isMotionReduced ? 1 : Math.min(1, (timeMs - swing.sinceMs) / SWING_MS);
  const [from, way] = [wayTo(scene, swing.from), wayTo(scene, to)];
  if (share === 1 || from === null || way === null) return way;
  isMoving = true;
  const eased = 1 - (1 - share) ** 3;
  const between = (key: keyof Route): number => from[key] + (way[key] - from[key]) * eased;
  return {
    x0: between('x0'),
    y0: between('y0'),
    cx: between('cx'),
    cy: between('cy'),
    x1: between('x1'),
    y1: between('y1'),
  };
}

function drawHead({ context: c, palette }: Scene, { x, y }: Point, angle: number): void {
  c.beginPath();
  c.moveTo(x + 6 * Math.cos(angle), y + 6 * Math.sin(angle));
  c.lineTo(x + 6 * Math.cos(angle + 2.3), y + 6 * Math.sin(angle + 2.3));
  c.lineTo(x + 6 * Math.cos(angle - 2.3), y + 6 * Math.sin(angle - 2.3));
  c.closePath();
  c.fillStyle = palette.colour.ink;
  c.fill();
}

/** Marks a route that ends at a dead process. */
function drawCross({ context: c, palette }: Scene, { x, y }: Point): void {
  c.strokeStyle = palette.colour.failed;
  c.lineWidth = 2.5;
  c.beginPath();
  cross(c, x, y, 5);
  c.stroke();
}
