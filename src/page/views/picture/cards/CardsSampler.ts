/**
 * Keeps the model that a picture shows. While the run plays at real speed or faster, figures stay
 * for long enough to be read, and behind a dialog until it closes. Any other change, such as a new role or badge, is shown at once.
 */
import { NodeField } from '../../../../model/protocol/Frame.ts';
import { onTick } from '../../../store/link/frameLoop.ts';
import { shareUnchanged } from '../../../store/shareUnchanged.ts';
import type { CardsModel } from './CardsModel.ts';
import { readCards } from './readCards.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { readPlayback, readShownRun, subscribeToPicture } from './pictureState.ts';

const HOLD_MS = 900;
/** The fields of the model that change with almost every write. */
const FIGURES: ReadonlySet<string> = new Set([
  'params',
  'contents',
  'syncShare',
  'label',
  'detail',
  'moving',
  'first',
  'last',
  'share',
  'shares',
  'map',
  'solid',
  'hollow',
  'atRisk',
]);

export class CardsSampler {
  readonly #session: RunSession;
  #model: CardsModel | null = null;
  #outline = '';
  #takenMs = -Infinity;

  constructor(session: RunSession) {
    this.#session = session;
    this.sample(performance.now());
  }

  readonly model = (): CardsModel | null => this.#model;

  readonly subscribe = (listener: () => void): (() => void) => {
    const { frames, workspace } = this.#session;
    let serial = -1;
    const update = (): void => {
      serial = frames.serial;
      if (this.sample(performance.now())) listener();
    };
    const stops = [
      subscribeToPicture(this.#session, update),
      // A frame arrives after its summary if the worker had no free buffer.
      onTick(workspace, () => {
        if (
          serial !== frames.serial &&
          (this.#model === null || !readPlayback(this.#session).isPlaying)
        )
          update();
      }),
    ];
    update();
    return () => stops.forEach((stop) => stop());
  };

  /** @returns whether the model has changed */
  sample(clockMs: number): boolean {
    const run = readShownRun(this.#session);
    // The node counts differ briefly when another run is opened or a node is added.
    if (run === null || run.frame.nodes.length !== run.summary.nodes.length * NodeField.size)
      return false;
    const { isPlaying, speed, isCovered, videoMs: nowMs = clockMs } = readPlayback(this.#session);
    const { summary } = run;
    const next = readCards(run);
    // An application changes its keys with almost every request.
    const isFigure = (key: string): boolean =>
      FIGURES.has(key) || (key === 'keys' && summary.application !== undefined);
    const outline = JSON.stringify(next, (key, value: unknown) => (isFigure(key) ? 0 : value));
    const isFast = isPlaying && (speed === 0 || speed >= 1);
    const isHolding = (isFast && nowMs - this.#takenMs < HOLD_MS) || (isPlaying && isCovered);
    if (isHolding && outline === this.#outline) return false;
    const before = this.#model;
    [this.#model, this.#outline, this.#takenMs] = [shareUnchanged(before, next), outline, nowMs];
    return this.#model !== before;
  }
}
