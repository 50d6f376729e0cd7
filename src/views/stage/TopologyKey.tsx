import { isSentinel } from '../../protocol/deployment.ts';
import type { SentinelView } from '../../protocol/sentinel/SentinelView.ts';
import { useT } from '../../i18n/useT.ts';
import { useNodeFacts } from '../../store/nodeFacts.ts';
import { isClusterRun, useRun } from '../../store/run.ts';
import styles from './TopologyKey.module.css';
import { useNameOf } from '../../store/nodeNames.ts';
import { isOut } from '../../analysis/headline/headlineNodes.ts';

/** Explains the symbols that the topology currently shows. */
export function TopologyKey() {
  const [t, nameOf] = [useT(), useNameOf()];
  const nodes = useNodeFacts();
  const isCluster = useRun(isClusterRun);
  const hasSentinels = useRun(({ summary }) => summary?.nodes.some(isSentinel) ?? false);
  const hasFaults = useRun(({ summary }) => (summary?.faults.length ?? 0) > 0);
  const hasOdown = useRun(({ summary }) => summary?.sentinels.some((one) => one.isOdown) ?? false);
  const hasSdown = useRun(({ summary }) => summary?.sentinels.some(seesSdown) ?? false);
  const down = nodes.flatMap(({ state }, node) => (isOut(state) ? node : []));
  const hasFail = isCluster ? nodes.some(({ failSeen }) => failSeen > 0) : hasOdown;
  const hasPfail = isCluster ? nodes.some(({ pfailSeen }) => pfailSeen > 0) : hasSdown;
  const isDetecting = (isCluster || hasSentinels) && down.length > 0 && !hasFail && !hasSdown;
  const isOne = down.length === 1 && nodes.every((one) => one.failSeen + one.pfailSeen <= 1);
  const isNamed = isOne && !hasFaults;
  const name = isNamed ? nameOf(down[0] ?? -1) : t('stage.aPeer');
  const marks = [
    hasFail && (['fail', isCluster ? 'fail' : 'odown'] as const),
    hasPfail && (['pfail', isCluster ? 'pfail' : 'sdown'] as const),
    isDetecting && (['timeout', 'timeout'] as const),
    (isCluster || hasSentinels) && (['fine', 'fine'] as const),
    isCluster && !hasFail && !hasPfail && (['share', 'share'] as const),
    !isCluster && !hasFail && !hasPfail && (['stream', 'stream'] as const),
  ].filter((mark) => mark !== false);
  return (
    <ul className={styles.key} aria-label={t('stage.key')}>
      {marks.slice(0, 2).map(([look, word]) => (
        <li key={look}>
          <svg viewBox="0 0 18 8" data-look={look} aria-hidden>
            <path d={look === 'stream' ? 'M0 4H18' : 'M1 6Q9 1 17 6'} />
          </svg>
          {t(`stage.key_${word}`, { name })}
        </li>
      ))}
    </ul>
  );
}

function seesSdown({ isSdown, replicas, peers }: SentinelView): boolean {
  return isSdown || [...replicas, ...peers].some(({ isDown }) => isDown);
}
