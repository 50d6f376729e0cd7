/** Mouse, touch and wheel handling for the timeline: scrub, select, zoom and pan. */
import { useEffect, type RefObject } from 'react';
import { pxToTime } from '../../charts/time/TimeView.ts';
import { hoverNode, selectNode } from '../../store/selection.ts';
import { hoverTime } from '../../store/time/cursor.ts';
import { runClock } from '../../store/time/runClock.ts';
import { endSeek } from '../../store/time/seek.ts';
import { chooseRange, currentView, panBy, zoomAt } from './camera.ts';
import { selectBar, selectPhase } from './followCauses.ts';
import { scrubTo } from './timelineKeys.ts';
import type { EpisodePhase } from '../../../model/protocol/failover/Episode.ts';
import type { RunSession } from '../../store/session/session.ts';
import { useSession } from '../../store/session/context.ts';

/** A press that moves less than this is a click. */
const CLICK_PX = 4;
/** The zoom per pixel of scrolling, as an exponent, and the most pixels that one event counts for. */
const ZOOM_PER_PX = 0.0022;
const WHEEL_MAX_PX = 120;

/**
 * Uses native listeners, because React's wheel listeners are passive and cannot prevent scrolling.
 *
 * @param area the element that covers the visible time range
 */
export function useGestures(
  surface: RefObject<HTMLElement | null>,
  area: RefObject<HTMLElement | null>,
): void {
  const session = useSession();
  useEffect(() => {
    if (surface.current === null || area.current === null) return undefined;
    const gestures = new Gestures(session, area.current);
    const listening = new AbortController();
    const element = surface.current;
    const options = { signal: listening.signal, passive: false };
    element.addEventListener('pointerdown', (event) => gestures.onDown(event), options);
    element.addEventListener('pointermove', (event) => gestures.onMove(event), options);
    element.addEventListener('pointerup', (event) => gestures.onUp(event), options);
    element.addEventListener('pointercancel', (event) => gestures.onUp(event), options);
    element.addEventListener('pointerleave', () => endHover(session), options);
    element.addEventListener('wheel', (event) => gestures.onWheel(event), options);
    return () => {
      listening.abort();
      endHover(session);
    };
  }, [session, surface, area]);
}

class Gestures {
  readonly #session: RunSession;
  readonly #area: HTMLElement;
  /** The last horizontal position of each pointer that is down. */
  readonly #pointers = new Map<number, number>();
  #action: 'click' | 'scrub' | 'pan' | 'pinch' = 'click';

  constructor(session: RunSession, area: HTMLElement) {
    this.#session = session;
    this.#area = area;
  }

  onDown(event: PointerEvent): void {
    if ((event.target as Element).closest('button') !== null) return;
    // The scrollbar is to the right of the time range.
    if (event.button > 1 || this.#pointOf(event.clientX).share > 1) return;
    if (event.isPrimary) this.#pointers.clear();
    this.#pointers.set(event.pointerId, event.clientX);
    this.#action = this.#pointers.size > 1 ? 'pinch' : 'click';
  }

  onMove(event: PointerEvent): void {
    const { pointerId, clientX, target } = event;
    const { atUs, share, widthPx } = this.#pointOf(clientX);
    const lastX = event.buttons === 0 ? undefined : this.#pointers.get(pointerId);
    if (lastX === undefined) {
      hoverTime(this.#session, share < 0 ? null : atUs);
      return hoverNode(this.#session, nodeAt(target));
    }
    if (this.#action === 'click') {
      if (Math.abs(clientX - lastX) < CLICK_PX || this.#pointOf(lastX).share < 0) return;
      this.#action = event.shiftKey || event.buttons === 4 ? 'pan' : 'scrub';
      (event.currentTarget as Element).setPointerCapture(pointerId);
      endHover(this.#session);
    }
    this.#pointers.set(pointerId, clientX);
    if (this.#action === 'scrub') scrubTo(this.#session, atUs);
    else if (this.#action === 'pan') panBy(this.#session, (lastX - clientX) / widthPx);
    else this.#pinch(pointerId, lastX, clientX);
  }

  onUp(event: PointerEvent): void {
    if (!this.#pointers.delete(event.pointerId)) return;
    if (this.#action === 'click' && event.type === 'pointerup') this.#click(event);
    endSeek(this.#session);
  }

  /** The wheel scrolls the tracks while it is over their titles, or while Alt is held. */
  onWheel(event: WheelEvent): void {
    const { atUs, share, widthPx } = this.#pointOf(event.clientX);
    if (share < 0 || share > 1 || event.altKey) return;
    event.preventDefault();
    const unit = event.deltaMode === 1 ? 16 : 1;
    const dx = (event.deltaX || (event.shiftKey ? event.deltaY : 0)) * unit;
    // A touchpad reports a pinch as small steps of the wheel with Control held.
    const dy = event.shiftKey ? 0 : event.deltaY * unit * (event.ctrlKey ? 4 : 1);
    if (Math.abs(dx) > Math.abs(dy)) panBy(this.#session, dx / widthPx);
    else
      zoomAt(
        this.#session,
        atUs,
        Math.exp(Math.max(-WHEEL_MAX_PX, Math.min(WHEEL_MAX_PX, dy)) * ZOOM_PER_PX),
      );
  }

  /** Zooms around the finger that has not moved, so that both stay on their times. */
  #pinch(pointerId: number, fromX: number, toX: number): void {
    const otherX = [...this.#pointers].find(([id]) => id !== pointerId)?.[1];
    if (otherX === undefined) return;
    const apart = (x: number): number => Math.max(CLICK_PX, Math.abs(x - otherX));
    zoomAt(this.#session, this.#pointOf(otherX).atUs, apart(fromX) / apart(toX));
  }

  /** A click on a bar selects it, and replays a phase. Bars that show normal operation count as background, which seeks. */
  #click({ target, clientX }: PointerEvent): void {
    const { atUs, share } = this.#pointOf(clientX);
    const node = nodeAt(target);
    if (node !== null) selectNode(this.#session, node);
    const moments = (target as HTMLElement).dataset['moments'];
    if (moments !== undefined) return goToMoment(this.#session, moments.split(' ').map(Number));
    if (share < 0) return;
    const {
      bar,
      look,
      episode,
      times,
      seq = '-1',
    } = (target as Element).closest<HTMLElement>('[data-bar]')?.dataset ?? {};
    if (episode !== undefined) return chooseRange(this.#session, 'failover', episode);
    const [startUs, endUs = -1] = times?.split(' ').map(Number) ?? [];
    if (startUs !== undefined)
      return selectPhase(
        this.#session,
        { name: bar as EpisodePhase['name'], startUs, endUs },
        Number(seq),
      );
    const isBackground = look === 'served' || (node !== null && seq === '-1');
    if (bar !== undefined && !isBackground) return selectBar(this.#session, bar, Number(seq));
    selectBar(this.#session, null);
    scrubTo(this.#session, atUs);
  }

  /** `share` is the position in the visible range. It is negative over the titles. */
  #pointOf(clientX: number): {
    readonly atUs: number;
    readonly share: number;
    readonly widthPx: number;
  } {
    const { left, width } = this.#area.getBoundingClientRect();
    const atUs = pxToTime(
      currentView(this.#session),
      Math.min(width, Math.max(0, clientX - left)),
      width,
    );
    return { atUs, share: (clientX - left) / width, widthPx: width };
  }
}

/** Repeated clicks on a dot go through the moments that share it. */
function goToMoment(session: RunSession, timesUs: readonly number[]): void {
  const at = timesUs.lastIndexOf(runClock(session).cursorUs);
  scrubTo(session, timesUs[(at + 1) % timesUs.length] as number);
}

function nodeAt(target: EventTarget | null): number | null {
  const node = (target as Element).closest<HTMLElement>('[data-row-node]')?.dataset['rowNode'];
  return node === undefined ? null : Number(node);
}

function endHover(session: RunSession): void {
  hoverTime(session, null);
  hoverNode(session, null);
}
