/** Everything one drawing of the Stage needs, gathered once a frame. */
import type { Box } from '../../charts/stage/freeSpot.ts';
import type { IsSlow } from '../../charts/stage/slowLinks.ts';
import type { StageLayout } from '../../charts/stage/stageLayout.ts';
import type { Wall } from '../../charts/stage/stageWalls.ts';
import type { Point } from '../../charts/stage/stagePick.ts';
import type { BeatName } from '../../lessons/beats.ts';
import { NodeField, type FrameView } from '../../protocol/Frame.ts';
import type { RunSummary } from '../../protocol/Summary.ts';
import type { LinkFault } from '../../protocol/WorldInput.ts';
import type { SelectionState } from '../../store/selection.ts';
import type { Palette } from '../../ui/palette.ts';
import type { StageMotion } from './StageMotion.ts';
import type { StageWords } from './stageWords.ts';

export interface DrawnWall {
  readonly fault: LinkFault;
  readonly wall: Wall;
}

/** A line of words below a disc. */
export interface Label {
  readonly text: string;
  /** The words for places where the text has no room. */
  readonly short?: string;
  readonly tone: 'ink' | 'ink-2' | 'failed' | 'vote' | 'paused' | 'suspect';
  readonly isStrong?: boolean;
}

export interface Scene {
  readonly context: CanvasRenderingContext2D;
  readonly layout: StageLayout;
  readonly frame: FrameView;
  readonly nodeCount: number;
  readonly summary: RunSummary;
  readonly palette: Palette;
  readonly words: StageWords;
  readonly motion: StageMotion;
  readonly selected: ReadonlySet<number>;
  readonly link: SelectionState['link'];
  readonly hovered: number | null;
  /** Else there are servers without Cluster: no slots, no beliefs. */
  readonly isCluster: boolean;
  /** -1 = god view. */
  readonly seenBy: number;
  /** Slots of each node as `seenBy` believes; null in the god view or until such a frame comes. */
  readonly slotsSeen: Float64Array | null;
  readonly walls: readonly DrawnWall[];
  readonly hoveredFault: number | null;
  /** The line or lasso being drawn. */
  readonly stroke: { readonly kind: 'wall' | 'lasso'; readonly points: readonly Point[] } | null;
  /** Beyond the wall that is being drawn. */
  readonly lost: ReadonlySet<number>;
  readonly timeMs: number;
  readonly isPlaying: boolean;
  /** All packets are drawn singly; else flows with beads, and single packets on slow links only. */
  readonly hasSinglePackets: boolean;
  readonly isSlow: IsSlow;
  /** The beat that time is slowed down for; null = it goes on as it is. */
  readonly beat: BeatName | null;
  readonly isMotionReduced: boolean;
  /** Words drawn so far that stay where they are: messages keep theirs clear of them. */
  readonly written: Box[];
}

export function field(scene: Pick<Scene, 'frame'>, node: number, which: number): number {
  return scene.frame.nodes[node * NodeField.size + which] ?? 0;
}

/** Colour of the shard whose slots a node came with. */
export function shardOf(scene: Scene, node: number): number {
  return scene.summary.nodes[node]?.shard ?? -1;
}

/** Among themselves nodes agree and vote without clients. */
const NODES_ALONE: ReadonlySet<BeatName | null> = new Set([
  'agree',
  'delay',
  'vote',
  'elect',
  'spread',
]);

/** Opacity of the clients: where they are not part of what is shown they are as faint as their lines. 0 = nobody. */
export function clientsAlpha({ summary, beat }: Pick<Scene, 'summary' | 'beat'>): number {
  if (summary.clients.clients === 0 && summary.externalConnections === undefined) return 0;
  return NODES_ALONE.has(beat) ? 0.35 : 1;
}
