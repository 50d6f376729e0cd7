import { useEffect, useRef } from 'react';

interface LiveTextProps {
  /** Registers a callback for every animation frame and returns a function that unsubscribes. */
  readonly subscribe: (draw: (timeMs: number) => void) => () => void;
  readonly read: () => string;
  readonly className?: string | undefined;
  /** Minimum interval between updates in ms, so that the digits stay readable. */
  readonly everyMs?: number;
}

/** Text that changes many times a second. It is written directly to the DOM, bypassing React. */
export function LiveText({ subscribe, read, className, everyMs = 100 }: LiveTextProps) {
  const element = useRef<HTMLSpanElement>(null);
  const reader = useRef(read);
  useEffect(() => {
    reader.current = read;
  });
  useEffect(() => {
    let text = '';
    let lastMs = -Infinity;
    return subscribe((timeMs) => {
      if (timeMs - lastMs < everyMs) return;
      lastMs = timeMs;
      const next = reader.current();
      if (next === text || !element.current) return;
      text = next;
      element.current.textContent = next;
    });
  }, [subscribe, everyMs]);
  return <span ref={element} className={className} />;
}
