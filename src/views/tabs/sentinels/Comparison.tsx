import { useT } from '../../../i18n/useT.ts';
import type { SentinelView } from '../../../protocol/sentinel/SentinelView.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { useRun } from '../../../store/run.ts';
import { selectNode, useSelection } from '../../../store/selection.ts';
import { useFirstRows } from '../../shared/controls/useFirstRows.tsx';
import { useIsLargeCluster } from '../../shared/largeCluster/useIsLargeCluster.ts';
import styles from './Comparison.module.css';

const NONE: readonly SentinelView[] = [];
const LARGE_ROWS = 10;

/**
 * Shows each Sentinel's view of the master side by side. The views can differ during a network
 * partition or a failover.
 */
export function Comparison() {
  const t = useT();
  const nameOf = useNameOf();
  const all = useRun((run) => run.summary?.sentinels) ?? NONE;
  const isLarge = useIsLargeCluster();
  const selected = useSelection((selection) => selection.node ?? -1);
  const cards = useRun((run) => run.summary?.nodes);
  const isChosen = ({ master }: SentinelView): boolean =>
    cards?.[master]?.shard === cards?.[selected]?.shard;
  const listed = isLarge
    ? [...all.filter(isChosen), ...all.filter((one) => !isChosen(one) && one.isSdown)]
    : all;
  const { shown: views, more } = useFirstRows(listed, isLarge ? LARGE_ROWS : Infinity);
  if (all.length === 0) return null;
  return (
    <table className={styles.comparison}>
      {isLarge && (
        <caption>
          {t('sentinels.ofLarge')} {more}
        </caption>
      )}
      <thead>
        <tr>
          <th scope="col">{t('stage.sentinel')}</th>
          <th scope="col">{t('sentinels.itThinks')}</th>
          <th scope="col">{t('sentinels.itsVote')}</th>
          <th scope="col">{t('sentinels.sends')}</th>
          <th scope="col">config-epoch</th>
        </tr>
      </thead>
      <tbody>
        {views.map((view) => (
          <tr key={`${view.node} ${view.name}`}>
            <th scope="row">
              <button type="button" onClick={() => selectNode(view.node)}>
                {nameOf(view.node)}
              </button>
            </th>
            <Verdict view={view} master={nameOf(view.master)} />
            <td>
              {view.votedFor < 0
                ? '–'
                : t('sentinels.inEpoch', { name: nameOf(view.votedFor), epoch: view.voteEpoch })}
            </td>
            <td>{nameOf(view.address)}</td>
            <td>{view.configEpoch}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

interface VerdictProps {
  readonly view: SentinelView;
  readonly master: string;
}

function Verdict({ view: { isOdown, isSdown }, master }: VerdictProps) {
  const t = useT();
  if (!isSdown && !isOdown) return <td>{t('sentinels.up', { name: master })}</td>;
  const verdict = isOdown ? 'odown' : 'sdown';
  return <td data-verdict={verdict}>{`${master}: ${verdict.toUpperCase()}`}</td>;
}
