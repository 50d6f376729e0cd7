/**
 * Keeps a capture of the messages around the time on screen. The capture reaches into the future, so that
 * a message on its way is already known to bring news, and moves without another request.
 */
import { SECOND_US } from '../../../../../model/base/timeUnits.ts';
import type { Capture, CaptureQuery } from '../../../../../model/protocol/Capture.ts';
import type { RunSession } from '../../../../store/session/session.ts';
import { historyKeyOf } from '../../../../store/run.ts';

/** News stays on the screen for this long after it has arrived, in simulated time up to real speed. */
export const NEWS_HOLD_US = 1.2 * SECOND_US;
const AHEAD_US = 3 * SECOND_US;
/** The next capture is requested when this much of the present one is left. */
const RESERVE_US = SECOND_US;
/** A bridge has no future, so its captures are never long enough, and need a pause between them. */
const PAUSE_MS = 200;
/** At a higher speed, no message stays on the screen long enough to be read. */
export const MESSAGES_SPEED_MAX = 5;

export interface FeedMoment {
  readonly nowUs: number;
  /** Simulated seconds per real second, or 0 while the run is paused. */
  readonly speed: number;
  readonly routineOf: readonly number[];
}

/** The query for the messages that can be on the screen from this moment on. */
export function queryAround({ nowUs, speed, routineOf }: FeedMoment): CaptureQuery {
  const scale = Math.max(1, speed);
  return {
    fromUs: Math.max(0, Math.floor(nowUs - NEWS_HOLD_US * scale)),
    toUs: Math.ceil(nowUs + AHEAD_US * scale),
    nodes: [],
    gossip: { use: 'drawing', routineOf },
  };
}

export class MessageFeed {
  readonly #session: RunSession;
  readonly #onChange: () => void;
  #held: {
    readonly key: string;
    readonly query: CaptureQuery;
    readonly capture: Capture | null;
  } | null = null;
  #askedKey: string | null = null;
  #answeredMs = -Infinity;

  constructor(session: RunSession, onChange: () => void) {
    this.#session = session;
    this.#onChange = onChange;
  }

  /** Returns the capture for a moment, or null while there is none, and requests the next one if it is due. */
  captureAt(moment: FeedMoment): Capture | null {
    if (moment.speed > MESSAGES_SPEED_MAX) return null;
    const history = historyKeyOf(this.#session.state);
    const key = `${history} ${moment.routineOf.join()}`;
    const query = queryAround(moment);
    if (this.#askedKey !== key && this.#isDue(key, query, moment)) void this.#load(key, query);
    const held = this.#held;
    return held?.key.startsWith(`${history} `) ? held.capture : null;
  }

  #isDue(key: string, wanted: CaptureQuery, { nowUs, speed }: FeedMoment): boolean {
    if (this.#held?.key !== key) return true;
    const { query, capture } = this.#held;
    if (wanted.fromUs < query.fromUs || nowUs + RESERVE_US * Math.max(1, speed) > query.toUs)
      return true;
    return nowUs > (capture?.toUs ?? Infinity) && performance.now() - this.#answeredMs >= PAUSE_MS;
  }

  async #load(key: string, query: CaptureQuery): Promise<void> {
    this.#askedKey = key;
    const answer = await this.#session.ask('messages.capture', query);
    if (this.#askedKey !== key) return;
    this.#askedKey = null;
    this.#answeredMs = performance.now();
    // A request that another mesh has replaced says nothing about this period.
    if (!answer.ok && answer.error.code === 'replaced') return;
    this.#held = { key, query, capture: answer.ok ? answer.value : null };
    this.#onChange();
  }
}
