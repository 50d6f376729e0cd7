/**
 * Lazy loading for the parts of the page that the first paint does not need. Their code is in
 * separate chunks that are fetched right after the first paint, so users do not wait for them
 * later. A part renders nothing until it has loaded.
 */
import { useEffect, useSyncExternalStore, type ComponentType } from 'react';

type Fetch = () => Promise<void>;

const fetches: Fetch[] = [];
const failed = new Set<Fetch>();
const listeners = new Set<() => void>();

let loadCommon: Fetch = async () => {};
let common: Promise<void> | null = null;

/**
 * @param load loads what all lazy parts depend on, such as their strings; no part is shown before
 *   it finishes
 */
export function loadBeforeLazyParts(load: Fetch): void {
  loadCommon = load;
  common = null;
}

/**
 * Loads the code that all lazy parts depend on. If that fails, every part fails, and the next fetch
 * tries again.
 */
function fetchCommon(): Promise<void> {
  common ??= loadCommon().catch((reason: unknown) => {
    common = null;
    throw reason;
  });
  return common;
}

/** Lazy-loaded code that is not a component. `now` returns null until it has loaded. */
export interface LazyPart<Part> {
  readonly now: () => Part | null;
  /** @returns a function that unsubscribes */
  readonly listen: (listener: () => void) => () => void;
}

/** @param load imports the part's code; it is called again after a failure */
export function lazyPart<Part>(load: () => Promise<Part>): LazyPart<Part> & {
  readonly fetch: Fetch;
} {
  let part: Part | null = null;
  let coming: Promise<void> | null = null;
  const fetch = (): Promise<void> =>
    (coming ??= Promise.all([load(), fetchCommon()]).then(
      ([loaded]) => onLoaded(loaded),
      onFailed,
    ));
  const onLoaded = (loaded: Part): void => {
    part = loaded;
    failed.delete(fetch);
    notify();
  };
  const onFailed = (): void => {
    coming = null;
    failed.add(fetch);
    notify();
  };
  fetches.push(fetch);
  return { now: () => part, listen, fetch };
}

/** Creates a lazy-loaded component. */
export function lazyComponent<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
): ComponentType<Props> {
  const { now, fetch } = lazyPart(load);
  return function Later(props) {
    const View = useSyncExternalStore(listen, now);
    useEffect(() => void fetch(), []);
    return View && <View {...props} />;
  };
}

/** Fetches every part that has not loaded yet. */
export function fetchLazyParts(): void {
  for (const fetch of fetches) void fetch();
}

/** Whether the last attempt to load any part failed. */
export function useHasMissingParts(): boolean {
  return useSyncExternalStore(listen, () => failed.size > 0);
}

function listen(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

function notify(): void {
  for (const listener of listeners) listener();
}
