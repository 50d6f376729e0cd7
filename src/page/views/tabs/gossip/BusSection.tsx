import type { ReactNode } from 'react';
import { formatBytes, formatInteger } from '../../../../model/base/formatQuantity.ts';
import {
  heartbeatBytesPerNode,
  heartbeatRate,
} from '../../../../model/protocol/metrics/heartbeatRates.ts';
import { BoardSection } from '../../../ui/Board.tsx';
import { useT } from '../../shared/language/useT.ts';
import { useRun } from '../../../store/session/context.ts';
import styles from './Gossip.module.css';

/** The heartbeats of a cluster that is too large for the mesh: how many, and what each one carries. */
export function BusSection(): ReactNode {
  const t = useT();
  const summary = useRun((run) => run.summary);
  if (summary?.bus === undefined) return null;
  const { bus, nowUs, nodes } = summary;
  const { heartbeatBytes, gossipBytes, gossipEntries } = bus;
  const headerBytes = heartbeatBytes - gossipBytes;
  const figures = [
    ['rate', nowUs > 0 ? formatInteger(heartbeatRate(bus, nowUs)) : '–'],
    ['size', formatBytes(heartbeatBytes)],
    ['perNode', nowUs > 0 ? formatBytes(heartbeatBytesPerNode(bus, nowUs, nodes.length)) : '–'],
  ] as const;
  return (
    <BoardSection title={t('gossip.bus')} testId="bus-traffic" isWide>
      <dl className={styles.figures}>
        {figures.map(([name, value]) => (
          <div key={name}>
            <dt>{t(`gossip.bus_${name}`)}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      <ul className={styles.heartbeat} aria-label={t('gossip.bus_size')}>
        <li style={{ flexGrow: headerBytes }}>
          {t('gossip.busHeader', { bytes: formatBytes(headerBytes) })}
        </li>
        <li style={{ flexGrow: gossipBytes }}>
          {t('gossip.busGossip', { entries: gossipEntries, bytes: formatBytes(gossipBytes) })}
        </li>
      </ul>
      <p className={styles.note}>{t('gossip.busBasis')}</p>
    </BoardSection>
  );
}
