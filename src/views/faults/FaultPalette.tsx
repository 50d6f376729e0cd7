import { ChevronDown, CircleX, HeartPulse, SquareSplitHorizontal } from 'lucide-react';
import type { ReactNode } from 'react';
import { useT } from '../../i18n/useT.ts';
import { FAULT_ACTION_SPECS } from '../../store/faultActions.ts';
import { useIsHealOffered } from '../../store/headline/healOffer.ts';
import { useRun } from '../../store/run.ts';
import { runFault } from '../../store/runFault.ts';
import { useSelection } from '../../store/selection.ts';
import { Button } from '../../ui/Button.tsx';
import { DropMenu, DropRule } from '../../ui/DropMenu.tsx';
import { lazyComponent } from '../../ui/lazy.tsx';
import { useIsNarrow } from '../../ui/useMedia.ts';
import { KillItems, MoreItems, PartitionItems } from './FaultItems.tsx';
import styles from './FaultPalette.module.css';

const LinkPalette = lazyComponent(() =>
  import('./LinkPalette.tsx').then((part) => part.LinkPalette),
);

const SIZE = 16;

/**
 * The buttons that inject faults. They apply to the selected link if there is one, otherwise to
 * nodes and the network.
 */
export function FaultPalette() {
  const link = useSelection((selection) => selection.link);
  return link === null ? <NodePalette /> : <LinkPalette link={link} />;
}

function NodePalette() {
  const t = useT();
  const isNarrow = useIsNarrow();
  const isHealOffered = useIsHealOffered();
  const canHeal = useRun(({ summary }) => (summary?.faults.length ?? 0) > 0);
  return (
    <div className={styles.palette} role="toolbar" aria-label={t('faults.toolbar')}>
      <Menu
        className={styles.danger}
        icon={<CircleX size={SIZE} aria-hidden />}
        title={t(isNarrow ? 'faults.killShort' : 'faults.kill')}
      >
        <KillItems />
        {isNarrow && <DropRule />}
        {isNarrow && <MoreItems />}
      </Menu>
      <Menu
        icon={<SquareSplitHorizontal size={SIZE} aria-hidden />}
        title={t('faults.partitionShort')}
        label={t('faults.partitionNetwork')}
      >
        <PartitionItems />
      </Menu>
      {!isNarrow && (
        <DropMenu
          look="quiet"
          align="start"
          label={t('faults.more')}
          trigger={
            <>
              {t('faults.moreShort')}
              <ChevronDown size={14} aria-hidden />
            </>
          }
        >
          <MoreItems />
        </DropMenu>
      )}
      {canHeal && !isHealOffered && !isNarrow && (
        <Button
          aria-keyshortcuts={FAULT_ACTION_SPECS.heal.keys}
          onClick={() => void runFault('heal')}
        >
          <HeartPulse size={SIZE} aria-hidden />
          {t('fault.name_heal')}
        </Button>
      )}
    </div>
  );
}

interface MenuProps {
  readonly icon: ReactNode;
  readonly title: string;
  /** The accessible name, if the title is an abbreviation. */
  readonly label?: string;
  readonly className?: string | undefined;
  readonly children: ReactNode;
}

function Menu({ icon, title, ...menu }: MenuProps) {
  const trigger = (
    <>
      {icon}
      {title}
    </>
  );
  return <DropMenu {...menu} look="plain" align="start" trigger={trigger} />;
}
