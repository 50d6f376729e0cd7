import { useEffect, useRef } from 'react';
import { setText } from '../../../ui/setText.ts';
import { onTick } from '../../../store/link/frameLoop.ts';
import { useWorkspace } from '../../../store/session/context.ts';

interface LiveTextProps {
  readonly read: () => string;
  readonly className?: string | undefined;
  /** Minimum interval between updates in ms, so that the digits stay readable. */
  readonly everyMs?: number;
}

/** Text that changes many times a second. It is written directly to the DOM, bypassing React. */
export function LiveText({ read, className, everyMs = 250 }: LiveTextProps) {
  const workspace = useWorkspace();
  const element = useRef<HTMLSpanElement>(null);
  const readAtMs = useRef(-Infinity);
  // Subscribing again for each new `read` also wakes the animation loop.
  useEffect(
    () =>
      onTick(workspace, (timeMs) => {
        if (timeMs - readAtMs.current < everyMs || element.current === null) return;
        readAtMs.current = timeMs;
        setText(element.current, read());
      }),
    [workspace, read, everyMs],
  );
  return <span ref={element} className={className} />;
}
