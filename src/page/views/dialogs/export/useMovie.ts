import { useEffect, useRef, useState, type RefObject } from 'react';
import { makeMovie, type MoviePlan } from './makeMovie.ts';

type MovieState =
  | { readonly phase: 'idle'; readonly error?: string }
  | { readonly phase: 'making'; readonly doneMs: number }
  | { readonly phase: 'made'; readonly file: Blob };

interface Movie {
  readonly state: MovieState;
  readonly canvas: RefObject<HTMLCanvasElement | null>;
  readonly start: (plan: MoviePlan) => void;
  readonly cancel: () => void;
}

/**
 * Makes a video on request.
 *
 * @param key identifies the plan. When it changes, the video is cancelled or discarded
 */
export function useMovie(key: string): Movie {
  const [state, setState] = useState<MovieState>({ phase: 'idle' });
  const [stateKey, setStateKey] = useState(key);
  if (stateKey !== key) {
    setStateKey(key);
    setState({ phase: 'idle' });
  }
  const canvas = useRef<HTMLCanvasElement>(null);
  const stop = useRef<AbortController>(null);
  useEffect(() => () => stop.current?.abort(), [key]);
  const start = (plan: MoviePlan): void => {
    if (canvas.current === null) return;
    const { signal } = (stop.current = new AbortController());
    const onProgress = (doneMs: number): void => setState({ phase: 'making', doneMs });
    onProgress(0);
    makeMovie({ ...plan, canvas: canvas.current, onProgress }, signal).then(
      (file) => signal.aborted || setState({ phase: 'made', file }),
      (error: Error) => signal.aborted || setState({ phase: 'idle', error: error.message }),
    );
  };
  const cancel = (): void => {
    stop.current?.abort();
    setState({ phase: 'idle' });
  };
  return { state, canvas, start, cancel };
}
