import { useT } from '../../shared/language/useT.ts';
import type { DurabilityView } from '../../../../model/protocol/DurabilityView.ts';
import { joinSentences } from '../../../../text/sentences/joinSentences.ts';
import { offers, useAllows } from '../../../store/challenge/rules.ts';
import { FAULT_ACTION_SPECS } from '../../../store/faultActions.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { runFault } from '../../../store/runFault.ts';
import { selectNode } from '../../../store/selection.ts';
import { BoardSection } from '../../../ui/Board.tsx';
import { Button } from '../../../ui/Button.tsx';
import {
  describeCopies,
  describeFailure,
  describeKept,
  listFailures,
  type KeptRow,
} from './keptWords.ts';
import { useRun, useSession } from '../../../store/session/context.ts';
import styles from './Persistence.module.css';

export function KeptSection({ view }: { readonly view: DurabilityView }) {
  const session = useSession();
  const t = useT();
  const nameOf = useNameOf();
  const allows = useAllows();
  const isSupervised = useRun((run) => run.summary?.supervisor !== undefined);
  const atRisk = useRun(
    (run) => run.summary?.nodeData?.find(({ node }) => node === view.node)?.atRisk ?? 0,
  );
  const rows = listFailures(view);
  if (rows.length === 0) return null;
  const notes = [
    ...(atRisk > 0 ? [t('disk.atRisk', { name: nameOf(view.node) })] : []),
    ...describeCopies(view, nameOf, t),
    ...(isSupervised ? [t('disk.supervised')] : []),
  ];
  const apply = ({ action, nodes }: KeptRow): void => {
    // Without a selection, the tab would move on to a master that is still running.
    selectNode(session, view.node);
    void runFault(session, action, nodes);
  };
  return (
    <BoardSection title={t('disk.keep', { name: nameOf(view.node) })}>
      <table className={styles.table}>
        <tbody>
          {rows.map((row) => (
            <tr key={`${row.action}/${row.nodes.length}`}>
              <th scope="row">{describeFailure(row, t)}</th>
              <td
                className={styles.kept}
                data-risk={row.kept.kind !== 'loaded' || row.kept.missing > 0 || undefined}
              >
                {describeKept(row, view, nameOf, t)}
              </td>
              <td className={styles.action}>
                {offers(allows, FAULT_ACTION_SPECS[row.action].type) && (
                  <Button
                    look="quiet"
                    aria-label={t('disk.tryOf', { failure: describeFailure(row, t) })}
                    onClick={() => apply(row)}
                  >
                    {t('disk.try')}
                  </Button>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {notes.length > 0 && <p className={styles.note}>{joinSentences(notes)}</p>}
    </BoardSection>
  );
}
