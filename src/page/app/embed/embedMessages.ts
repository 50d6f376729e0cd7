/**
 * Exchanges messages with the embedding page, as documented in docs/embedding.md. Messages are
 * accepted from and sent to only the parent window, and only at the embedding origin.
 */
import { readLessonAddress } from '../../store/lesson/lessonAddress.ts';
import { lessonStore } from '../../store/lesson/lesson.ts';
import { requestOrNotify } from '../../store/actions.ts';
import { openDestination } from '../navigation/openDestination.ts';
import { readAddress } from '../navigation/Screen.ts';
import { compareStore, isComparing } from '../../store/compare/compare.ts';
import type { Workspace } from '../../store/session/session.ts';

/**
 * After this long without user interaction in the embedded page, slide navigation keys are
 * forwarded to the surrounding slide deck.
 */
const OWN_KEYS_MS = 3_000;
const FORWARD = ['PageDown', 'ArrowRight', ' '];
const BACK = ['PageUp', 'ArrowLeft'];

export interface EmbedEnvironment {
  readonly post: (message: object) => void;
  readonly nowMs: () => number;
}

/** Returns the parent page's origin, or null if there is no parent or its origin is unknown. */
export function parentOrigin(search: string, referrer: string): string | null {
  const named = new URLSearchParams(search).get('origin') ?? referrer;
  return URL.parse(named)?.origin ?? null;
}

/**
 * Forwards slide navigation keys to the surrounding deck when the embedded page has no use for
 * them.
 */
export class SlideKeys {
  readonly #workspace: Workspace;
  private touchedMs = -Infinity;
  private readonly around: EmbedEnvironment;

  constructor(workspace: Workspace, around: EmbedEnvironment) {
    this.#workspace = workspace;
    this.around = around;
  }

  touch(): void {
    this.touchedMs = this.around.nowMs();
  }

  /** @returns whether the key was forwarded to the deck */
  handOver(key: string): boolean {
    const isForward = FORWARD.includes(key);
    if (!isForward && !BACK.includes(key) && key !== 'Escape') return false;
    const { state } = lessonStore.get(this.#workspace);
    const isIdle = this.around.nowMs() - this.touchedMs > OWN_KEYS_MS;
    const isAtEnd = state === null || state.at === state.lesson.steps.length - 1;
    const isAtStart = state === null || state.at === 0;
    const isOurs = !isIdle && key !== 'Escape' && !(isForward ? isAtEnd : isAtStart);
    if (isOurs) return false;
    this.around.post({ slotscope: 'key', key });
    return true;
  }
}

/**
 * @param onStart called when the parent starts the playback or turns a step
 * @returns a function that removes the listeners
 */
export function talkToParent(
  workspace: Workspace,
  origin: string | null,
  onStart: () => void,
): () => void {
  if (origin === null || globalThis.parent === globalThis.window) return () => {};
  const post = (message: object): void => globalThis.parent.postMessage(message, origin);
  const keys = new SlideKeys(workspace, { post, nowMs: () => performance.now() });
  const onKey = (event: KeyboardEvent): void => {
    if (!keys.handOver(event.key)) return keys.touch();
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  const onTouch = (): void => keys.touch();
  const onMessage = (event: MessageEvent): void => {
    if (event.source === globalThis.parent && event.origin === origin)
      void handleMessage(workspace, event.data, onStart);
  };
  addEventListener('keydown', onKey, true);
  addEventListener('pointerdown', onTouch, true);
  addEventListener('message', onMessage);
  const stop = lessonStore.subscribe(workspace, ({ state }, previous) => {
    if (
      state === null ||
      (state.at === previous.state?.at && state.lesson === previous.state.lesson)
    )
      return;
    const { lesson, at } = state;
    post({ slotscope: 'step', lesson: lesson.name, step: at + 1, of: lesson.steps.length });
  });
  post({ slotscope: 'ready' });
  return () => {
    stop();
    removeEventListener('keydown', onKey, true);
    removeEventListener('pointerdown', onTouch, true);
    removeEventListener('message', onMessage);
  };
}

/** Handles a message from the parent page. Unknown messages are ignored. */
async function handleMessage(
  workspace: Workspace,
  data: unknown,
  onStart: () => void,
): Promise<void> {
  const { slotscope, address } = (typeof data === 'object' && data !== null ? data : {}) as Record<
    string,
    unknown
  >;
  if (slotscope === 'play' || slotscope === 'next' || slotscope === 'back') onStart();
  if (slotscope === 'play' || slotscope === 'pause') {
    if (isComparing()) compareStore.setState({ isPlaying: slotscope === 'play' });
    else if (workspace.session.state.phase === 'running')
      void requestOrNotify(workspace.session, `transport.${slotscope}`, null);
  } else if (slotscope === 'next' || slotscope === 'back') {
    const { goBack, goOn } = await import('../../store/lesson/turnStep.ts');
    void (slotscope === 'next' ? goOn(workspace) : goBack(workspace));
  } else if (slotscope === 'open' && typeof address === 'string') {
    const isLesson = readLessonAddress(address) !== null;
    if (isLesson || /^(?:v?s|l)\d\./.test(address))
      void openDestination(workspace, readAddress(address));
  }
}
