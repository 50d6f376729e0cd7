import { useRef } from 'react';
import { useT } from '../../i18n/useT.ts';
import styles from './StartSheet.module.css';

interface GripProps {
  readonly isTall: boolean;
  readonly onTall: (isTall: boolean) => void;
  readonly onClose: () => void;
}

/** A finger that has moved so far has drawn, not tapped. */
const DRAWN_PX = 24;

/** Draws the sheet of a phone up over the cluster, down again, and away. */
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
        // A key's click has no pointer before it.
        if (detail === 0 || !touch.current.isDrawn) onTall(!isTall);
      }}
    />
  );
}
