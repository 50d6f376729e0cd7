import { BrickWall, SquareSplitHorizontal } from 'lucide-react';
import { useT } from '../../i18n/useT.ts';
import {
  actionOfKey,
  decideFault,
  FAULT_ACTIONS,
  FAULT_KEYS,
  OFFERS,
  type FaultContext,
} from '../../store/faultActions.ts';
import { openDialog, setDrawingWall, useLayout } from '../../store/layout.ts';
import { useNodeFacts } from '../../store/nodeFacts.ts';
import { useRun } from '../../store/run.ts';
import { faultContext, runFault } from '../../store/runFault.ts';
import { aimOf, useSelection } from '../../store/selection.ts';
import { Button } from '../../ui/Button.tsx';
import { Kbd } from '../../ui/Kbd.tsx';
import { later } from '../../ui/later.tsx';
import { Tip } from '../../ui/Tip.tsx';
import { FAULT_ICONS } from './faultIcons.tsx';
import styles from './FaultPalette.module.css';

const LinkPalette = later(() => import('./LinkPalette.tsx').then((part) => part.LinkPalette));
const SiteMenu = later(() => import('./SiteMenu.tsx').then((part) => part.SiteMenu));

const SIZE = 16;

/** The buttons of the toolbar, by the key that they share with what undoes them. */
const BUTTONS = FAULT_KEYS.filter((keys) =>
  FAULT_ACTIONS.some((action) => OFFERS[action].keys === keys && OFFERS[action].toolbar),
);
const HEAL = OFFERS.heal.keys;

/** The slim toolbar under the Stage: what can be done to what is selected there. */
export function FaultPalette() {
  const link = useSelection((selection) => selection.link);
  return link === null ? <NodePalette /> : <LinkPalette link={link} />;
}

/** The faults and their cures, each with its key. */
function NodePalette() {
  const t = useT();
  const isDrawingWall = useLayout((layout) => layout.isDrawingWall);
  // Their menu takes the room of a word.
  const hasSites = useRun((run) => run.setup?.network.sites !== undefined);
  return (
    <div className={styles.palette} role="toolbar" aria-label={t('faults.toolbar')}>
      {BUTTONS.filter((keys) => keys !== HEAL).map((keys) => (
        <Fault key={keys} keys={keys} />
      ))}
      <span className={styles.rule} />
      <Button
        look="quiet"
        className={styles.fault}
        aria-pressed={isDrawingWall}
        onClick={() => setDrawingWall(!isDrawingWall)}
      >
        <BrickWall size={SIZE} aria-hidden />
        <span className={styles.word}>{t('faults.wall')}</span>
        <Kbd keys="D" />
      </Button>
      <Button
        look="quiet"
        className={styles.fault}
        title={hasSites ? t('faults.partition') : undefined}
        onClick={() => openDialog('partition')}
      >
        <SquareSplitHorizontal size={SIZE} aria-hidden />
        <span className={hasSites ? styles.hidden : styles.word}>{t('faults.partition')}</span>
      </Button>
      {hasSites && <SiteMenu />}
      <Fault keys={HEAL} />
      <TargetName />
    </div>
  );
}

/** The context in which a key acts; renders again whenever one of its nodes starts, stops or is chosen. */
function useContext(keys: string): FaultContext {
  const group = useSelection((selection) => aimOf(selection, keys));
  useNodeFacts();
  useRun((run) => run.summary?.faults);
  useRun((run) => run.summary?.nodeFaults);
  return faultContext(group);
}

function TargetName() {
  const t = useT();
  const group = useSelection((selection) => selection.group);
  const cards = useRun((run) => run.summary?.nodes);
  const name = cards?.[group[0] ?? -1]?.name ?? '';
  const text =
    group.length === 0
      ? t('faults.onNobody')
      : group.length === 1
        ? t('faults.on', { name })
        : t('faults.onMany', { count: group.length });
  // The first button names it for those who see: no button moves when the selection changes.
  return <span className="visually-hidden">{text}</span>;
}

function Fault({ keys }: { readonly keys: string }) {
  const t = useT();
  const context = useContext(keys);
  const cards = useRun((run) => run.summary?.nodes);
  const { group } = context;
  const action = actionOfKey(keys, context);
  const { icon, toolbar } = OFFERS[action];
  const Icon = FAULT_ICONS[icon];
  const plan = decideFault(action, context);
  const label = t(`fault.name_${action}`);
  const only = group.length === 1 ? cards?.[group[0] ?? -1]?.name : undefined;
  const target = group.length > 1 ? t('inspector.groupTitle', { count: group.length }) : only;
  const isDanger = action === 'kill';
  const verb = isDanger && target ? t('faults.killNamed', { name: target }) : label;
  const why = plan.canAct ? t(`fault.signal_${action}`) : t(`notices.whyNot_${plan.whyNot}`);
  return (
    <Tip text={`${verb}: ${why}`} side="top">
      <Button
        look="quiet"
        className={[styles.fault, isDanger && plan.canAct ? styles.danger : ''].join(' ')}
        aria-disabled={!plan.canAct || undefined}
        onClick={() => void runFault(action, group)}
      >
        <span className={styles.icon} aria-hidden>
          <Icon size={SIZE} />
        </span>
        <span className={toolbar === 'icon' ? styles.hidden : styles.word}>{verb}</span>
        {toolbar !== 'icon' && <Kbd keys={keys} />}
      </Button>
    </Tip>
  );
}
