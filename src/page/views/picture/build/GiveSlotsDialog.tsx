import { useState } from 'react';
import { SLOT_COUNT } from '../../../../model/base/slotCount.ts';
import { lowestSlots, parseSlotRange, slotsWithin } from '../../../charts/slots/chooseSlots.ts';
import { useT } from '../../shared/language/useT.ts';
import { openDialog, useLayout } from '../../../store/layout.ts';
import { nameOf } from '../../../store/nodeNames.ts';
import { useSelection } from '../../../store/selection.ts';
import { Button } from '../../../ui/Button.tsx';
import { isNumberIn } from '../../../ui/isNumberIn.ts';
import { Modal } from '../../../ui/Modal.tsx';
import { NodeSelect } from '../../shared/controls/NodeSelect.tsx';
import styles from './GiveSlotsDialog.module.css';
import { describeMove, moveSlots } from './moveSlots.ts';
import { countSlots } from '../../../../model/base/slotIntervals.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

const SUGGESTED_SLOTS = 1_000;

/** Moves a number or a range of slots to the selected master. */
export function GiveSlotsDialog() {
  const session = useSession();
  const t = useT();
  const isOpen = useLayout((layout) => layout.dialog === 'giveSlots');
  const master = useSelection(({ node }) => node);
  return (
    <Modal
      open={isOpen}
      onClose={() => openDialog(null)}
      title={t('build.giveSlots', { name: nameOf(session, master ?? -1) })}
      closeLabel={t('app.close')}
      width={440}
    >
      {master !== null && <Form master={master} />}
    </Modal>
  );
}

function Form({ master }: { readonly master: number }) {
  const session = useSession();
  const t = useT();
  const nodes = useRun(({ summary }) => summary?.nodes) ?? [];
  const ranges = useRun(({ summary }) => summary?.slots?.ranges) ?? [];
  const others = ranges.filter(({ owner }) => owner >= 0 && owner !== master);
  const owners = new Set(others.map(({ owner }) => owner));
  const [chosen, choose] = useState(-1);
  const source = owners.has(chosen) ? chosen : (others[0]?.owner ?? -1);
  const owned = others.filter(({ owner }) => owner === source);
  const max = countSlots(owned);
  const [text, setText] = useState(String(Math.min(SUGGESTED_SLOTS, Math.ceil(max / 2))));
  const range = parseSlotRange(text);
  const count = isNumberIn(text, 1, max, 0) ? Number(text) : 0;
  const slots = range === null ? lowestSlots(owned, count) : slotsWithin(others, range);
  const problem =
    range === null ? t('build.badAmount', { max, last: SLOT_COUNT - 1 }) : t('build.noOtherOwner');
  const whyNot = slots.length > 0 ? null : problem;
  return (
    <form
      className={styles.form}
      onSubmit={(event) => {
        event.preventDefault();
        if (whyNot !== null) return;
        moveSlots(session, slots, master);
        openDialog(null);
      }}
    >
      <label>
        {t('build.amount')}
        <input
          data-autofocus
          autoComplete="off"
          value={text}
          aria-invalid={whyNot !== null}
          onChange={({ target }) => setText(target.value)}
        />
      </label>
      {range === null && (
        <label>
          {t('build.source')}
          <NodeSelect
            label={t('build.source')}
            cards={nodes.filter(({ index }) => owners.has(index))}
            node={source}
            onChoose={choose}
          />
        </label>
      )}
      <output>{whyNot}</output>
      <Button type="submit" look="strong" whyNot={whyNot}>
        {describeMove(session, t, slots, master)}
      </Button>
    </form>
  );
}
