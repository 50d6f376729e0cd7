import { X } from 'lucide-react';
import { useEffect, useRef, type ReactNode } from 'react';
import { IconButton } from '../../../../ui/IconButton.tsx';
import { useT } from '../../../shared/language/useT.ts';
import { clearMeshSelection } from '../meshSelection.ts';
import { useSession } from '../../../../store/session/context.ts';
import styles from './Panel.module.css';

interface PanelHeadProps {
  readonly title: string;
  /** Whether the panel scrolls into view when it opens below the drawing, as it does on a phone. */
  readonly revealsPanel?: boolean;
}

/** The share of the room that the drawing keeps above a revealed panel. */
const DRAWING_SHARE = 0.3;

export function PanelHead({ title, revealsPanel = false }: PanelHeadProps): ReactNode {
  const session = useSession();
  const t = useT();
  const head = useRef<HTMLElement>(null);
  useEffect(() => {
    const room = head.current?.closest(`.${styles.room}`);
    if (!revealsPanel || !head.current || !room) return;
    const topPx = head.current.getBoundingClientRect().top - room.getBoundingClientRect().top;
    room.scrollTop += Math.max(0, topPx - room.clientHeight * DRAWING_SHARE);
  }, [revealsPanel]);
  return (
    <header ref={head} className={styles.head}>
      <h2 aria-live="polite">{title}</h2>
      <IconButton
        label={t('app.close')}
        icon={<X size={16} />}
        onClick={() => clearMeshSelection(session)}
      />
    </header>
  );
}
