import { formatList } from '../../../../text/i18n/translate.ts';
import { useT } from '../../shared/language/useT.ts';
import { selectNode } from '../../../store/selection.ts';
import { useBeliefTable } from './beliefTable.ts';
import styles from './Disputes.module.css';
import { useBeliefWords } from './useBeliefWords.ts';
import { useSession } from '../../../store/session/context.ts';

/**
 * Describes in text which nodes the running nodes disagree about in the failure detection matrix.
 */
export function Disputes() {
  const session = useSession();
  const t = useT();
  const disputes = useBeliefTable((table) => table?.disputes);
  const failed = useBeliefTable((table) => table?.failed) ?? [];
  const { nameOf, countsText } = useBeliefWords();
  if (disputes === undefined) return null;
  const names = formatList(t, failed.map(nameOf));
  const agreed = (
    <p className={styles.agree}>
      {names === '' ? t('gossip.agree') : t('gossip.agreeFailed', { names })}
    </p>
  );
  if (disputes.length === 0) return agreed;
  return (
    <div className={styles.disputes}>
      {names !== '' && agreed}
      <h3>{t('gossip.disagree', { count: disputes.length })}</h3>
      <ul>
        {disputes.map(({ subject, counts }) => (
          <li key={subject}>
            <button
              type="button"
              className={styles.subject}
              onClick={() => selectNode(session, subject)}
            >
              {t('gossip.verdict', { subject: nameOf(subject), list: countsText(counts) })}
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}
