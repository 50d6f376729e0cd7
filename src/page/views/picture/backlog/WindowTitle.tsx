import type { ReactNode } from 'react';
import { formatBytes } from '../../../../model/base/formatQuantity.ts';
import type { SourceStream } from '../../../../model/protocol/replication/CatchUpView.ts';
import { useT } from '../../shared/language/useT.ts';
import styles from './Backlog.module.css';

/** A backlog of 1 MiB exceeds its size by up to one block, which is too little to need a reason. */
const NOTICEABLE_EXCESS = 1.02;

interface WindowTitleProps {
  readonly stream: SourceStream;
  /** A value of repl-backlog-size that is already on the screen. */
  readonly knownBytes?: number | undefined;
}

/** Says how much a backlog holds, and how fast it fills. */
export function WindowTitle({ stream, knownBytes }: WindowTitleProps): ReactNode {
  const t = useT();
  const { heldBytes, backlogBytes, bytesPerSecond, writes } = stream;
  // Two significant digits keep the rate from changing with every summary.
  const rate = formatBytes(Math.round(Number((bytesPerSecond / 1_024).toPrecision(2)) * 1_024));
  return (
    <p className={styles.title}>
      <b>
        {heldBytes === null
          ? t('backlog.none')
          : t('backlog.held', { bytes: formatBytes(heldBytes) })}
      </b>
      {backlogBytes !== knownBytes && <span>repl-backlog-size {formatBytes(backlogBytes)}</span>}
      {(heldBytes ?? 0) > backlogBytes * NOTICEABLE_EXCESS && <span>{t('backlog.excess')}</span>}
      {writes?.some(({ isTyped }) => isTyped) && <span data-typed>{t('backlog.typedLegend')}</span>}
      {bytesPerSecond > 0 && <span data-rate>{t('backlog.rate', { rate })}</span>}
    </p>
  );
}
