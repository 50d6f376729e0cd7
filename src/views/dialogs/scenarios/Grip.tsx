import { useRef } from 'react';
import { useT } from '../../../i18n/useT.ts';
import styles from './StartSheet.module.css';

interface GripProps {
  readonly isTall: boolean;
  readonly onTall: (isTall: boolean) => void;
  readonly onClose: () => void;
}

/** Minimum distance in px for a touch to count as a drag rather than a tap. */
const DRAWN_PX = 24;

/** The handle for dragging the start dialog up, down or closed on a phone. */
export function Grip({ isTall, onTall, onClose }: GripProps) {
  const t = useT();
  const touch = useRef({ fromY: 0, isDrawn: false });
  return (
    <button
      type="button"
      className={styles.grip}
      aria-label={t('start.taller')}
      aria-pressed={isTall}
      onPointerDown={(event) => {
        touch.current = { fromY: event.clientY, isDrawn: false };
        event.currentTarget.setPointerCapture(event.pointerId);
      }}
      onPointerUp={({ clientY }) => {
        const downPx = clientY - touch.current.fromY;
        touch.current.isDrawn = Math.abs(downPx) >= DRAWN_PX;
        if (!touch.current.isDrawn) return;
        if (downPx > 0 && !isTall) onClose();
        else onTall(downPx < 0);
      }}
      onClick={({ detail }) => {
        // Toggle the dialog's height unless this click ends a drag. A keyboard click (`detail ===
        // 0`) has no preceding pointer event, so it is never a drag.
        if (detail === 0 || !touch.current.isDrawn) onTall(!isTall);
      }}
    />
  );
}
