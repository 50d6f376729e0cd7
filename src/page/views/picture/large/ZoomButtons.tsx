import { Maximize2, ZoomIn, ZoomOut } from 'lucide-react';
import { WHOLE, zoomAt, zoomMax, type Camera } from '../../../charts/large/camera.ts';
import { useT } from '../../shared/language/useT.ts';
import { selectionStore } from '../../../store/selection.ts';
import { IconButton } from '../../../ui/IconButton.tsx';
import type { GestureContext } from './LargeGestures.ts';
import { useSession } from '../../../store/session/context.ts';
import styles from './LargePicture.module.css';

const STEP = 2;

/** Buttons that zoom in and out around the selected node. */
export function ZoomButtons({
  ground,
  camera,
}: {
  readonly ground: GestureContext;
  readonly camera: Camera;
}) {
  const session = useSession();
  const t = useT();
  const { layout, view, move } = ground;
  const zoom = (factor: number): void => {
    const { node } = selectionStore.get(session);
    const middle = { x: view.width / 2, y: view.height / 2 };
    const at = view.inView.find(({ index }) => index === node) ?? middle;
    move((now) => zoomAt(layout, now, at, factor));
  };
  const whyNotOut = camera.zoom === 1 ? t('large.isWhole') : null;
  return (
    <div className={styles.zoom}>
      <IconButton
        label={t('large.nearer')}
        icon={<ZoomIn size={16} aria-hidden />}
        whyNot={camera.zoom === zoomMax(layout) ? t('large.isNearest') : null}
        onClick={() => zoom(STEP)}
      />
      <IconButton
        label={t('large.further')}
        icon={<ZoomOut size={16} aria-hidden />}
        whyNot={whyNotOut}
        onClick={() => zoom(1 / STEP)}
      />
      <IconButton
        label={t('large.whole')}
        icon={<Maximize2 size={16} aria-hidden />}
        whyNot={whyNotOut}
        onClick={() => move(() => WHOLE)}
      />
    </div>
  );
}
