import { useT } from '../../shared/language/useT.ts';
import type { SentinelView } from '../../../../model/protocol/sentinel/SentinelView.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { selectNode } from '../../../store/selection.ts';
import { BoardSection } from '../../../ui/Board.tsx';
import { Button } from '../../../ui/Button.tsx';
import { useSession } from '../../../store/session/context.ts';
import styles from './Sentinels.module.css';

/** The Sentinels' views side by side. They can differ during a network partition or a failover. */
export function Opinions({ views }: { readonly views: readonly SentinelView[] }) {
  const session = useSession();
  const t = useT();
  const nameOf = useNameOf();
  return (
    <BoardSection title={t('sentinels.opinions')} isWide>
      <table className={styles.table}>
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
            <tr key={view.node}>
              <th scope="row">
                <Button look="quiet" onClick={() => selectNode(session, view.node)}>
                  {nameOf(view.node)}
                </Button>
              </th>
              <td>
                {t(`sentinels.${view.isOdown ? 'odown' : view.isSdown ? 'sdown' : 'notDown'}`, {
                  name: view.unknownAddress ?? nameOf(view.master),
                })}
              </td>
              <td>
                {view.votedFor < 0
                  ? '–'
                  : t('sentinels.inEpoch', { name: nameOf(view.votedFor), epoch: view.voteEpoch })}
              </td>
              <td>{view.unknownAddress ?? nameOf(view.address)}</td>
              <td>{view.configEpoch}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </BoardSection>
  );
}
