import { useEffect } from 'react';
import type { RefObject } from 'react';
import { SECOND_US } from '../../../../model/base/timeUnits.ts';
import { formatClock } from '../../../../model/base/formatTime.ts';
import { onFrame } from '../../../store/link/frameLoop.ts';
import { runClock } from '../../../store/time/runClock.ts';
import { useSession, useWorkspace } from '../../../store/session/context.ts';

/**
 * Reports the cursor's position to assistive technology without rendering on every frame. Each report
 * causes a layout, so a playing run reports only whole seconds until the slider has the focus.
 */
export function useAnnouncedCursor(slider: RefObject<HTMLInputElement | null>): void {
  const session = useSession();
  const workspace = useWorkspace();
  useEffect(() => {
    let announced = '';
    let value = '';
    return onFrame(workspace, () => {
      const { cursorUs, headUs } = runClock(session);
      const isRough = session.state.transport.playing && document.activeElement !== slider.current;
      const stepUs = isRough ? SECOND_US : 100_000;
      const key = `${Math.floor(cursorUs / stepUs)}/${Math.floor(headUs / stepUs)}`;
      // React resets the value whenever it renders the input again.
      if (slider.current === null || (key === announced && slider.current.value === value)) return;
      announced = key;
      slider.current.max = String(Math.round(headUs / 1_000));
      slider.current.value = String(Math.round(cursorUs / 1_000));
      ({ value } = slider.current);
      slider.current.setAttribute('aria-valuetext', formatClock(cursorUs));
    });
  }, [workspace, session, slider]);
}
