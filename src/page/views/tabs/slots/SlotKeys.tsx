import { useState } from 'react';
import { useT } from '../../shared/language/useT.ts';
import type { SlotReport } from '../../../../model/protocol/SlotReport.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { selectSlot } from '../../../store/selection.ts';
import { BoardSection } from '../../../ui/Board.tsx';
import { Button } from '../../../ui/Button.tsx';
import { Segmented } from '../../../ui/Segmented.tsx';
import { KeyBrowser } from '../../shared/keyBrowser/KeyBrowser.tsx';
import { useSession } from '../../../store/session/context.ts';
import styles from './Slots.module.css';

interface SlotKeysProps {
  readonly report: SlotReport;
  readonly onMove: () => void;
}

/** The keys of one slot, on its owner or on another master that claims or imports it. */
export function SlotKeys({ report, onMove }: SlotKeysProps) {
  const session = useSession();
  const t = useT();
  const nameOf = useNameOf();
  const { slot, owner, holders, masters, nextWithKeys } = report;
  const [wanted, setWanted] = useState(-1);
  const node = holders.includes(wanted) ? wanted : holders[0];
  const controls = (
    <>
      {holders.length > 1 && (
        <Segmented
          label={t('slots.columnOwner')}
          options={holders.map(String)}
          value={String(node)}
          nameOf={(one) => nameOf(Number(one))}
          onChange={(one) => setWanted(Number(one))}
        />
      )}
      {nextWithKeys >= 0 && (
        <Button look="quiet" data-no-picture onClick={() => selectSlot(session, nextWithKeys)}>
          {t('slots.nextWithKeys')}
        </Button>
      )}
      {owner >= 0 && masters.length > 1 && (
        <Button data-no-picture onClick={onMove}>
          {t('slots.moveThis')}
        </Button>
      )}
    </>
  );
  return (
    <BoardSection title={t('slots.keysIn', { slot })} controls={controls}>
      {node === undefined ? (
        <p className={styles.note}>{t('slots.noHolder')}</p>
      ) : (
        <KeyBrowser key={`${node} ${slot}`} node={node} slot={slot} />
      )}
    </BoardSection>
  );
}
