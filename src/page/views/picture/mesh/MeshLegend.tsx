import { memo, type ReactNode } from 'react';
import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import styles from './Mesh.module.css';
import type { MeshModel } from './MeshModel.ts';
import type { MeshTraffic } from './MeshSampler.ts';

const MARKS = ['request', 'reply', 'vote', 'change', 'failure'] as const;

interface MeshLegendProps extends Pick<MeshTraffic, 'hiddenPerSecond' | 'isTooFast'> {
  readonly pairs: MeshModel['pairs'];
  /** A healthy screen has no amber, so the mark of a failure report is then hidden. */
  readonly isHealthy: boolean;
  readonly undrawnCuts?: number;
  /** Whether the messages of a large mesh are still being recorded. */
  readonly isRecording?: boolean;
  readonly controls?: ReactNode;
}

/** The marks of the messages, and one figure about what the drawing cannot show. */
export const MeshLegend = memo(function MeshLegend(props: MeshLegendProps) {
  const t = useT();
  return (
    <div className={styles.legend}>
      <ul aria-label={t('mesh.legend')}>
        {MARKS.map((mark) => (
          <li key={mark} data-unused={(mark === 'failure' && props.isHealthy) || undefined}>
            <i data-tone={mark} />
            {t(`mesh.mark_${mark}`)}
          </li>
        ))}
      </ul>
      <p data-testid="mesh-note">{noteOf(props, t)}</p>
      {props.controls}
    </div>
  );
});

function noteOf(props: MeshLegendProps, t: T): ReactNode {
  const { pairs, hiddenPerSecond, isTooFast, undrawnCuts = 0, isRecording } = props;
  if (isRecording) return t('mesh.recording');
  if (undrawnCuts > 0) return <b>{t('mesh.undrawnCuts', { many: undrawnCuts })}</b>;
  if (pairs !== null) return <b>{t('mesh.pairs', pairs)}</b>;
  if (isTooFast) return t('mesh.tooFast');
  return hiddenPerSecond >= 1 && t('mesh.hidden', { many: formatInteger(hiddenPerSecond) });
}
