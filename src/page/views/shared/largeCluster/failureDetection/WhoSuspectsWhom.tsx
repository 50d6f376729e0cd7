import { useT } from '../../language/useT.ts';
import { showCentreTab, showSheetTab } from '../../../../store/layout.ts';
import styles from './LargeClusterViews.module.css';
import { useDisagreement } from './disagreement.ts';
import { LabelledArea } from './LabelledArea.tsx';
import { expandGroup } from './expandGroup.ts';
import { Statements } from './Statements.tsx';
import { useSession } from '../../../../store/session/context.ts';

/**
 * A compact view of which nodes in a large cluster have marked which other nodes as failing. It
 * subscribes to the failure detection data itself and links to the Gossip tab.
 */
export function WhoSuspectsWhom() {
  const session = useSession();
  const t = useT();
  const now = useDisagreement();
  if (now === null) return null;
  const open = (place: number): void => {
    expandGroup(session, place);
    showCentreTab(session, 'gossip');
    showSheetTab(session, 'gossip');
  };
  return (
    <section className={styles.compact} aria-label={t('gossip.whoWhom')}>
      <h3 title={t('gossip.areaHint')}>{t('gossip.whoWhom')}</h3>
      <LabelledArea now={now} />
      <div className={styles.camps}>
        {now.groups.map((group, place) => (
          <Statements
            key={group.nodes[0]}
            cluster={now.cluster}
            group={group}
            onOpen={() => open(place)}
          />
        ))}
      </div>
    </section>
  );
}
