import { selectLink } from '../../../store/selection.ts';
import { showCentreTab } from '../../../store/layout.ts';
import { meshTabOf } from '../../../store/meshTab.ts';
import { useT } from '../../shared/language/useT.ts';
import type { Card, CardCut } from './CardsModel.ts';
import type { FittedCut } from './fitCuts.ts';
import styles from './CutMarks.module.css';
import { longestOf } from './Phrase.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useSession } from '../../../store/session/context.ts';

interface CutMarksProps {
  readonly card: Card;
  readonly cuts: readonly FittedCut[];
  readonly isInteractive: boolean;
}

/** The marks of the cuts of a card. Each leads to its first link in the mesh. */
export function CutMarks({ card, cuts, isInteractive }: CutMarksProps) {
  const session = useSession();
  const t = useT();
  const Mark = isInteractive ? 'button' : 'span';
  return (
    <span className={styles.cuts}>
      {cuts.map(({ cut, text, width }) => {
        const says = t('cards.cutMark', { name: card.name, cut: longestOf(t, cut.says) });
        return (
          <Mark
            key={cut.says.key}
            className={styles.cut}
            style={{ width: `${width}em` }}
            role={isInteractive ? undefined : 'img'}
            aria-label={says}
            title={says}
            data-cut={cut.way}
            {...(isInteractive && {
              type: 'button',
              onClick: () => showCut(session, card.node, cut),
            })}
          >
            <CutCross />
            {text}
          </Mark>
        );
      })}
    </span>
  );
}

export function CutCross() {
  return (
    <svg className={styles.cutCross} viewBox="0 0 10 10" aria-hidden>
      <path d="m1.5 1.5 7 7m0-7-7 7" />
    </svg>
  );
}

/** The link begins at the node whose packets are dropped. */
function showCut(session: RunSession, node: number, { way, peers: [peer = node] }: CardCut): void {
  selectLink(session, way === 'from' ? [peer, node] : [node, peer]);
  const tab = meshTabOf(session.workspace, session.state);
  if (tab !== null) showCentreTab(session, tab);
}
