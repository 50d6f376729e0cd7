import type { SideIndex } from '../../../../analysis/runs/compare/both.ts';
import { settingLine, settingOf } from '../../../../analysis/runs/compare/differences.ts';
import { originsOf } from '../../../../analysis/runs/compare/pairFaults.ts';
import { suggestedSettings } from '../../../../analysis/runs/compare/suggestedSettings.ts';
import { useT } from '../../shared/language/useT.ts';
import type { Both, RunPair } from '../../../../model/protocol/RunPair.ts';
import { openRun } from '../../../store/actions.ts';
import { compareStore } from '../../../store/compare/compare.ts';
import { changeSide } from '../../../store/compare/editPair.ts';
import { EMBEDDING } from '../../../store/embedding.ts';
import { openDialog } from '../../../store/layout.ts';
import { Button } from '../../../ui/Button.tsx';
import { DropItem, DropMenu } from '../../../ui/DropMenu.tsx';
import styles from './Compare.module.css';
import {
  describeOwnFaults,
  describeRejections,
  describeSetting,
  pairDifferences,
} from './describePair.ts';
import type { ComparedSide } from './readSide.ts';
import { SideState } from './SideState.tsx';
import type { Workspace } from '../../../store/session/session.ts';
import { useSession, useWorkspace } from '../../../store/session/context.ts';

interface ColumnProps {
  readonly pair: RunPair;
  readonly index: SideIndex;
  /** Null while the runs are being simulated. */
  readonly sides: Both<ComparedSide> | null;
}

/** One run: the ways in which it differs from the other run, and its state at the playhead. */
export function SideColumn({ pair, index, sides }: ColumnProps) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const { setup } = pair[index];
  const differing = pairDifferences(pair).map(({ name }) => name);
  const ownFaults = describeOwnFaults(t, pair, index);
  const rejections = sides && describeRejections(t, sides, index);
  return (
    <section className={styles.side} aria-label={t('compare.run', { number: index + 1 })}>
      <div className={styles.sideHead}>
        <h3>
          <span className={styles.badge}>{index + 1}</span>{' '}
          {t(index === 0 ? 'compare.baseline' : 'compare.variant')}
        </h3>
        {[...new Set(['server', ...differing])].map((name) => {
          const value = settingOf(setup, name);
          const text = describeSetting(t, name, value);
          const values = suggestedSettings(pair[index])[name];
          if (!Array.isArray(values))
            return (
              <mark key={name} className={styles.differs}>
                {text}
              </mark>
            );
          return (
            <DropMenu
              key={name}
              look="plain"
              className={differing.includes(name) ? styles.differs : undefined}
              trigger={text}
              hasChevron
            >
              {values.map((one: string) => (
                <DropItem
                  key={one}
                  isChosen={one === value}
                  onSelect={() => void changeSide(session, index, settingLine(name, one))}
                >
                  {describeSetting(t, name, one)}
                </DropItem>
              ))}
            </DropMenu>
          );
        })}
        {ownFaults !== null && <mark className={styles.differs}>{ownFaults}</mark>}
        {EMBEDDING === null && (
          <Button
            look="quiet"
            className={styles.openAlone}
            onClick={() => void openAlone(workspace, pair, index)}
          >
            {t('compare.openAlone')}
          </Button>
        )}
      </div>
      <p className={styles.warning}>{rejections}</p>
      {sides && <SideState side={sides[index]} />}
    </section>
  );
}

async function openAlone(workspace: Workspace, pair: RunPair, index: SideIndex): Promise<void> {
  const { setup, inputs } = pair[index];
  const atUs = Math.max(0, originsOf(pair)[index] + compareStore.getState().offsetUs);
  if (await openRun(workspace, setup, inputs, atUs)) openDialog(null);
}
