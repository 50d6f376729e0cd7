import { Unplug } from 'lucide-react';
import { useT } from '../../../i18n/useT.ts';
import type { T } from '../../../i18n/useT.ts';
import { ENDED } from '../../../protocol/Frame.ts';
import { offers, useAllows } from '../../../store/challenge/rules.ts';
import { FAULT_ACTION_SPECS } from '../../../store/faultActions.ts';
import { useFactsOf } from '../../../store/nodeFacts.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { runFault } from '../../../store/runFault.ts';
import { Button } from '../../../ui/Button.tsx';
import { EmptyState } from '../../../ui/EmptyState.tsx';
import { ServerChoice, useShownServer } from '../../shared/controls/ServerChoice.tsx';
import { bestSurvivor, spanOf, type Durability } from './depths.ts';
import styles from './Persistence.module.css';
import { FileButtons } from './FileButtons.tsx';
import { NodeDepth } from './NodeDepth.tsx';
import { Policies } from './Policies.tsx';
import { SavedFiles } from './SavedFiles.tsx';
import { useDepths } from './useDepths.ts';
import { TimeAxis } from '../../shared/chart/TimeAxis.tsx';

/**
 * Shows a master's writes on a time axis, and which of them each node has in memory, in the page
 * cache and on disk.
 */
export function Persistence() {
  const t = useT();
  const node = useShownServer();
  if (node === null) return <EmptyState>{t('disk.noServers')}</EmptyState>;
  return (
    <div className={styles.tab}>
      <ServerChoice node={node} />
      <DiskOf selected={node} />
    </div>
  );
}

function DiskOf({ selected }: { readonly selected: number }) {
  const t = useT();
  const depths = useDepths(selected);
  const nameOf = useNameOf();
  const facts = useFactsOf(selected);
  if (ENDED.includes(facts?.state)) return <SavedFiles node={selected} name={nameOf(selected)} />;
  if (facts?.isRemoved)
    return <EmptyState>{t('disk.removed', { name: nameOf(selected) })}</EmptyState>;
  const [master] = depths;
  if (master === undefined)
    return <EmptyState>{t('disk.waiting', { name: nameOf(selected) })}</EmptyState>;
  const nowUs = Math.max(...depths.map(({ executedUs }) => executedUs));
  const spanS = spanOf(depths, nowUs);
  const shown = depths.some(({ node }) => node === selected) ? selected : master.node;
  return (
    <section className={styles.disk} aria-label={t('disk.title')}>
      <p className={styles.saying}>{describeDurability(master, nameOf(master.node), t)}</p>
      <header className={styles.head}>
        <h2>{t('disk.title')}</h2>
        <span>{t('disk.span', { span: spanS })}</span>
        <Policies depths={depths} />
      </header>
      <Axis spanS={spanS} />
      {depths.map((depth) => (
        <NodeDepth key={depth.node} depth={depth} nowUs={nowUs} spanS={spanS} />
      ))}
      <Outlook depths={depths} nameOf={nameOf} />
      <FileButtons node={shown} name={nameOf(shown)} />
    </section>
  );
}

function describeDurability({ afterKill, afterPowerCut }: Durability, name: string, t: T): string {
  if (afterKill > 0) return t('disk.killTakes', { name, count: afterKill });
  return afterPowerCut > 0
    ? t('disk.cutTakes', { name, count: afterPowerCut })
    : t('disk.allSafe', { name });
}

const THIRDS = [3, 2, 1] as const;

function Axis({ spanS }: { readonly spanS: number }) {
  const t = useT();
  const ago = THIRDS.map((third) => (spanS / 3) * third);
  const ticks = [
    { value: 0, label: t('disk.now'), look: 'event' as const },
    ...ago.map((seconds) => ({ value: -seconds, label: t('disk.ago', { seconds }) })),
  ];
  return (
    <div className={styles.axis}>
      <span />
      <TimeAxis scale={() => ({ domain: [-spanS, 0], ticks })} />
      <span className={styles.leftHead}>
        <span>{t('disk.left')}</span> <i>{t('disk.missing')}</i>
        <i>{t('disk.missingShort')}</i>
      </span>
    </div>
  );
}

interface OutlookProps {
  readonly depths: readonly Durability[];
  readonly nameOf: (node: number) => string;
}

/** Shows which node should become the master if all nodes lost power now. */
function Outlook({ depths, nameOf }: OutlookProps) {
  const t = useT();
  const [master] = depths;
  const best = bestSurvivor(depths);
  const canCut = offers(useAllows(), FAULT_ACTION_SPECS.powerCut.type);
  if (master === undefined || best === undefined) return null;
  const facts = { master: nameOf(master.node), own: master.afterPowerCut };
  const words =
    best === master
      ? t('disk.darkOwn', facts)
      : t('disk.darkOther', { ...facts, name: nameOf(best.node), count: best.afterPowerCut });
  const group = depths.map(({ node }) => node);
  return (
    <footer className={styles.outlook}>
      <Unplug size={16} aria-hidden />
      <p>
        <strong>{t('disk.dark')}</strong> {words}
      </p>
      {canCut && (
        <Button look="danger" onClick={() => void runFault('powerCut', group)}>
          {t('disk.cut', { count: group.length })}
        </Button>
      )}
    </footer>
  );
}
