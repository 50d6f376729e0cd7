import { X } from 'lucide-react';
import { useT } from '../../shared/language/useT.ts';
import { faultsOn } from '../../../../model/protocol/network/Reachability.ts';
import { offers, useAllows } from '../../../store/challenge/rules.ts';
import { giveInput, giveTogether } from '../../../store/actions.ts';
import { isAllowedIn, LINK_ACTIONS, linkFault } from '../../../store/faultActions.ts';
import { selectNode, type SelectionState } from '../../../store/selection.ts';
import { Button } from '../../../ui/Button.tsx';
import { IconButton } from '../../../ui/IconButton.tsx';
import { useRun, useSession } from '../../../store/session/context.ts';
import styles from './LinkPalette.module.css';

interface LinkPaletteProps {
  readonly link: NonNullable<SelectionState['link']>;
}

/** The fault buttons for the selected link, shown in place of the node faults. */
export function LinkPalette({ link }: LinkPaletteProps) {
  const session = useSession();
  const t = useT();
  const cards = useRun((run) => run.summary?.nodes) ?? [];
  const faults = useRun((run) => run.summary?.reachability.faults) ?? [];
  const allows = useAllows();
  const [a, b] = link;
  const name = t('stage.link', { from: cards[a]?.name ?? '', to: cards[b]?.name ?? '' });
  const both = [...faultsOn({ faults }, a, b), ...faultsOn({ faults }, b, a)];
  const here = [...new Map(both.map((fault) => [fault.id, fault])).values()];
  return (
    <div role="toolbar" aria-label={name} className={styles.palette}>
      <strong>{name}</strong>
      {LINK_ACTIONS.filter((action) => isAllowedIn(action, { allows })).map((action) => (
        <Button key={action} onClick={() => void giveInput(session, linkFault(action, [a], [b]))}>
          {t(`fault.link_${action}`)}
        </Button>
      ))}
      {here.length > 0 && offers(allows, 'link.heal') && (
        <Button
          look="strong"
          onClick={() =>
            void giveTogether(
              session,
              here.map(({ id }) => ({ type: 'link.heal', fault: id })),
            )
          }
        >
          {t('stage.healWall')}
        </Button>
      )}
      <IconButton
        icon={<X size={14} />}
        label={t('app.close')}
        onClick={() => selectNode(session, null)}
      />
    </div>
  );
}
