import { CircleX, Unlink, type LucideIcon } from 'lucide-react';
import type { ReactNode } from 'react';
import { useT } from '../../shared/language/useT.ts';
import { useBehaviour } from '../../../store/behaviourOf.ts';
import { offers, useAllows } from '../../../store/challenge/rules.ts';
import {
  FAULT_ACTION_SPECS,
  FAULT_ACTIONS,
  isAllowedIn,
  LINK_ACTIONS,
} from '../../../store/faultActions.ts';
import { useLayout } from '../../../store/layout.ts';
import { runFault } from '../../../store/runFault.ts';
import { useSelection } from '../../../store/selection.ts';
import { Button } from '../../../ui/Button.tsx';
import { DropMenu, DropRule } from '../../../ui/DropMenu.tsx';
import { lazyComponent } from '../../../ui/lazy.tsx';
import { useIsNarrow } from '../../../ui/useMedia.ts';
import { KillItems, MoreItems, OWN_MENUS, PartitionItems } from './FaultItems.tsx';
import styles from './FaultPalette.module.css';
import { UndoButtons } from '../../shared/undo/lazyUndo.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

const LinkPalette = lazyComponent(() =>
  import('./LinkPalette.tsx').then((part) => part.LinkPalette),
);
const TrafficButton = lazyComponent(() =>
  import('./TrafficButton.tsx').then((part) => part.TrafficButton),
);

/**
 * The buttons that inject faults. They apply to the selected link if there is one, otherwise to
 * nodes and the network. The mesh has its own panel for a link.
 *
 * @param children a control between the menus and the buttons that appear with the first fault
 */
export function FaultPalette({ children }: { readonly children?: ReactNode }) {
  const link = useSelection((selection) => selection.link);
  const allows = useAllows();
  const hasLinkFaults = LINK_ACTIONS.some((action) => isAllowedIn(action, { allows }));
  const showsMesh = useLayout((layout) => layout.showsMesh);
  return link === null || !hasLinkFaults || showsMesh ? (
    <NodePalette>{children}</NodePalette>
  ) : (
    <LinkPalette link={link} />
  );
}

function NodePalette({ children }: { readonly children: ReactNode }) {
  const session = useSession();
  const t = useT();
  const { hasTrafficSwitch } = useBehaviour();
  const isNarrow = useIsNarrow();
  const allows = useAllows();
  const hasFaults = useRun(({ summary }) => (summary?.faults.length ?? 0) > 0);
  const offered = {
    canKill: offers(allows, 'node.kill'),
    canCut: offers(allows, 'link.cut'),
    hasMore: FAULT_ACTIONS.some(
      (one) => isAllowedIn(one, { allows }) && !OWN_MENUS.has(one) && one !== 'heal',
    ),
  };
  return (
    <div className={styles.palette} role="toolbar" aria-label={t('faults.toolbar')}>
      {isNarrow ? <OneMenu {...offered} /> : <Menus {...offered} />}
      {children}
      {hasTrafficSwitch && !isNarrow && <TrafficButton />}
      {/* A phone has Undo in its top bar. */}
      {!isNarrow && <UndoButtons />}
      {hasFaults && offers(allows, 'link.heal') && (
        <Button
          look={isNarrow ? 'plain' : 'quiet'}
          aria-keyshortcuts={FAULT_ACTION_SPECS.heal.keys}
          title={t('headline.offerHeal')}
          onClick={() => void runFault(session, 'heal')}
        >
          {t('faults.healOne')}
        </Button>
      )}
    </div>
  );
}

interface OfferedFaults {
  readonly canKill: boolean;
  readonly canCut: boolean;
  readonly hasMore: boolean;
}

function Menus({ canKill, canCut, hasMore }: OfferedFaults) {
  const t = useT();
  return (
    <>
      {canKill && (
        <Menu Icon={CircleX} title={t('faults.killShort')} label={t('faults.kill')}>
          <KillItems />
        </Menu>
      )}
      {canCut && (
        <Menu Icon={Unlink} title={t('faults.partitionShort')} label={t('faults.partitionNetwork')}>
          <PartitionItems />
        </Menu>
      )}
      {hasMore && (
        <DropMenu look="quiet" align="start" trigger={t('faults.more')} hasChevron>
          <MoreItems />
        </DropMenu>
      )}
    </>
  );
}

/** A phone has all faults in one menu. */
function OneMenu({ canKill, canCut, hasMore }: OfferedFaults) {
  const t = useT();
  if (!canKill && !canCut && !hasMore) return null;
  return (
    <DropMenu look="plain" align="start" trigger={t('faults.toolbar')}>
      {canKill && <KillItems />}
      {canKill && canCut && <DropRule />}
      {canCut && <PartitionItems />}
      {(canKill || canCut) && hasMore && <DropRule />}
      {hasMore && <MoreItems />}
    </DropMenu>
  );
}

interface MenuProps {
  readonly Icon: LucideIcon;
  readonly title: string;
  /** The accessible name, of which the title is an abbreviation. */
  readonly label: string;
  readonly children: ReactNode;
}

function Menu({ Icon, title, ...menu }: MenuProps) {
  const trigger = (
    <>
      <Icon size={16} className={styles.icon} aria-hidden />
      {title}
    </>
  );
  return <DropMenu {...menu} look="plain" align="start" trigger={trigger} hasChevron />;
}
