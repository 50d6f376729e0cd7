/** Keeps the model and the messages that a mesh shows, and reports when either has changed. */
import { ALL_LINKS_MAX } from '../../../charts/mesh/layoutMesh.ts';
import { SECOND_US } from '../../../../model/base/timeUnits.ts';
import type { Capture, CapturedMessage } from '../../../../model/protocol/Capture.ts';
import { FrameHeader, NodeField } from '../../../../model/protocol/Frame.ts';
import { onTick } from '../../../store/link/frameLoop.ts';
import { preferSmoothMotion, requireSmoothMotion } from '../../../store/link/smoothMotion.ts';
import { isMotionReduced } from '../../../store/settings.ts';
import { shareUnchanged } from '../../../store/shareUnchanged.ts';
import type { MeshModel } from './MeshModel.ts';
import { MessageFeed, MESSAGES_SPEED_MAX } from '../cards/messages/MessageFeed.ts';
import { isDropped } from './placeMessages.ts';
import { readMesh } from './readMesh.ts';
import { areApart } from './readSides.ts';
import { showMessages, type ShownMessage } from './showMessages.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { readPlayback, readShownRun, subscribeToPicture } from '../cards/pictureState.ts';

export interface MeshTraffic {
  readonly messages: readonly ShownMessage[];
  /** The routine messages a second that are counted and not drawn. */
  readonly hiddenPerSecond: number;
  readonly isTooFast: boolean;
  readonly isPlaying: boolean;
  /** Whether the messages of this moment are still being recorded. */
  readonly isLoading: boolean;
}

export interface MeshFocus {
  readonly node: number | null;
  readonly messageId: string | null;
}

export const NO_FOCUS: MeshFocus = { node: null, messageId: null };
const NO_TRAFFIC: MeshTraffic = {
  messages: [],
  hiddenPerSecond: 0,
  isTooFast: false,
  isPlaying: false,
  isLoading: true,
};

/** The nodes whose routine messages are drawn. */
export function routineNodes({ nodes }: MeshModel, { node }: MeshFocus): readonly number[] {
  if (nodes.length <= ALL_LINKS_MAX) return nodes.map((one) => one.node);
  return node === null ? [] : [node];
}

/** @param speed 0 while the run is paused */
export function trafficOf(
  model: MeshModel,
  capture: Capture | null,
  nowUs: number,
  speed: number,
  focus: MeshFocus,
): MeshTraffic {
  const members = new Set(model.nodes.map(({ node }) => node));
  // A message that arrived just before the partition would seem to have crossed its line.
  const isDrawable = ({ from, to, delivery }: CapturedMessage): boolean =>
    from !== to &&
    members.has(from) &&
    members.has(to) &&
    (isDropped({ delivery }) || !areApart(model.sides, from, to));
  const messages = showMessages(capture?.messages.filter(isDrawable) ?? [], {
    nowUs,
    speed,
    pausedNodes: model.nodes.flatMap(({ node, isPaused }) => (isPaused ? node : [])),
    hasStreaks: speed > 0 && !isMotionReduced(),
    selectedId: focus.messageId,
    subject: model.subject,
  });
  const seconds = Math.max(1, ((capture?.toUs ?? 0) - (capture?.fromUs ?? 0)) / SECOND_US);
  const hiddenPerSecond = Number(((capture?.omitted.heartbeats ?? 0) / seconds).toPrecision(2));
  const isTooFast = speed > MESSAGES_SPEED_MAX;
  return {
    messages,
    hiddenPerSecond,
    isTooFast,
    isPlaying: speed > 0,
    isLoading: capture === null && !isTooFast,
  };
}

export class MeshSampler {
  readonly #session: RunSession;
  readonly #feed: MessageFeed;
  readonly #listeners = new Set<() => void>();
  #focus = NO_FOCUS;
  #model: MeshModel | null = null;
  #traffic = NO_TRAFFIC;

  constructor(session: RunSession) {
    this.#session = session;
    this.#feed = new MessageFeed(session, () => this.#update(false));
  }

  readonly model = (): MeshModel | null => this.#model;
  readonly traffic = (): MeshTraffic => this.#traffic;

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  };

  /** Follows the run. Returns a function that stops. */
  start(): () => void {
    const { frames, workspace } = this.#session;
    let serial = frames.serial;
    const stops = [
      subscribeToPicture(this.#session, () => this.#update(true)),
      onTick(workspace, () => {
        if (serial === frames.serial) return;
        serial = frames.serial;
        // A frame arrives after its summary if the worker had no free buffer.
        this.#update(this.#model === null || !readPlayback(this.#session).isPlaying);
      }),
    ];
    this.#update(true);
    return () => stops.forEach((stop) => stop());
  }

  setFocus(focus: MeshFocus): void {
    this.#focus = focus;
    this.#update(false);
  }

  #update(readsModel: boolean): void {
    const [model, traffic] = [this.#model, this.#traffic];
    if (readsModel) this.#sampleModel();
    this.#sampleTraffic();
    if (model !== this.#model || traffic !== this.#traffic)
      for (const listener of this.#listeners) listener();
  }

  #sampleModel(): void {
    const run = readShownRun(this.#session);
    // The node counts differ briefly when another run is opened or a node is added.
    if (run === null || run.frame.nodes.length !== run.summary.nodes.length * NodeField.size)
      return;
    this.#model = shareUnchanged(this.#model, readMesh(run) ?? this.#model);
  }

  #sampleTraffic(): void {
    const { frames, workspace } = this.#session;
    const nowUs = frames.latest?.header[FrameHeader.nowUs];
    const { isPlaying, speed: wanted, isCovered } = readPlayback(this.#session);
    if (this.#model === null || nowUs === undefined || (isPlaying && isCovered)) return;
    const speed = isPlaying ? wanted || Infinity : 0;
    const routineOf = routineNodes(this.#model, this.#focus);
    const capture = this.#feed.captureAt({ nowUs, speed, routineOf });
    const next = trafficOf(this.#model, capture, nowUs, speed, this.#focus);
    if (!isSame(this.#traffic, next)) this.#traffic = next;
    const moves = next.messages.some(({ stage }) => stage === 'moving' || stage === 'streak');
    // A large mesh shows news as whole arrows, which are too costly to repaint in every frame.
    if (!workspace.isInteractive || !moves || routineOf.length === 0) return;
    if (speed < 1) requireSmoothMotion(workspace);
    else preferSmoothMotion(workspace);
  }
}

function isSame(
  { messages, ...flags }: MeshTraffic,
  { messages: next, ...nextFlags }: MeshTraffic,
): boolean {
  const outline = (all: readonly ShownMessage[]): string =>
    all
      .map(({ message, stage, progress, isLatest, topic }) =>
        [message.id, stage, progress, isLatest, topic].join(),
      )
      .join();
  return JSON.stringify(flags) === JSON.stringify(nextFlags) && outline(messages) === outline(next);
}
