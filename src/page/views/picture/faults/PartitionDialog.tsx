import { useState } from 'react';
import { byShard } from '../../../charts/byShard.ts';
import { formatList } from '../../../../text/i18n/translate.ts';
import { useT } from '../../shared/language/useT.ts';
import type { LinkFault } from '../../../../model/protocol/WorldInput.ts';
import { giveInput, giveTogether } from '../../../store/actions.ts';
import { openDialog, useLayout } from '../../../store/layout.ts';
import { selectionStore } from '../../../store/selection.ts';
import { sitesOfRun } from '../../../store/sites.ts';
import { Button } from '../../../ui/Button.tsx';
import { Modal } from '../../../ui/Modal.tsx';
import { useIsLargeCluster } from '../../shared/largeCluster/useIsLargeCluster.ts';
import { PartitionSide, describeSide } from './PartitionSide.tsx';
import styles from './PartitionDialog.module.css';
import {
  defaultClientSides,
  partitionInputs,
  sidesAround,
  type InstanceSide,
} from '../../../../model/protocol/network/Partition.ts';
import { nameSide } from '../../../../text/sentences/headline/nameSide.ts';
import { ClientSides } from './ClientSides.tsx';
import { useRun, useSession } from '../../../store/session/context.ts';

/**
 * A dialog for creating a network partition without a mouse, by selecting the nodes of one side
 * from a list. It also lists every active link fault, each with a button that heals it.
 */
export function PartitionDialog() {
  const t = useT();
  const isOpen = useLayout((layout) => layout.dialog === 'partition');
  return (
    <Modal
      open={isOpen}
      onClose={() => openDialog(null)}
      title={t('faults.title')}
      intro={t('faults.intro')}
      closeLabel={t('app.close')}
    >
      <PartitionForm />
      <FaultList />
    </Modal>
  );
}

function PartitionForm() {
  const session = useSession();
  const t = useT();
  const cards = useRun((run) => run.summary?.nodes) ?? [];
  const [side, setSide] = useState(() => new Set(selectionStore.get(session).group));
  const [isOneWay, setOneWay] = useState(false);
  const [chosen, setChosen] = useState<Readonly<Record<number, InstanceSide>>>({});
  const summary = useRun((run) => run.summary);
  const sides = summary === null ? [] : sidesAround(summary, [...side]);
  const defaults = summary === null ? [] : defaultClientSides(summary, sides);
  const clients = defaults.map((own, instance) => chosen[instance] ?? own);
  const inputs = summary === null ? [] : partitionInputs(summary, { sides, clients, isOneWay });
  const canCut = side.size > 0 && inputs.length > 0;
  const isLarge = useIsLargeCluster();

  function toggle(nodes: readonly number[]): void {
    const others = [...side].filter((node) => !nodes.includes(node));
    setSide(new Set(nodes.every((node) => side.has(node)) ? others : [...others, ...nodes]));
  }

  async function onCut(): Promise<void> {
    openDialog(null);
    await giveTogether(session, inputs);
  }

  return (
    <>
      <fieldset className={styles.side}>
        <legend>{t('faults.sideA')}</legend>
        {isLarge && <PartitionSide onChange={setSide} />}
        {(isLarge ? [] : sitesOfRun(session)).map(({ number, nodes }) => (
          <label key={`site ${number}`} className={styles.node}>
            <input
              type="checkbox"
              checked={nodes.every((node) => side.has(node))}
              onChange={() => toggle(nodes)}
            />
            <b>{t('cards.site', { number })}</b>
          </label>
        ))}
        {byShard(isLarge ? [] : cards).map((card) => (
          <label key={card.index} className={styles.node}>
            <input
              type="checkbox"
              checked={side.has(card.index)}
              onChange={() => toggle([card.index])}
            />
            {card.name}
          </label>
        ))}
      </fieldset>
      <label className={styles.option}>
        <input type="checkbox" checked={isOneWay} onChange={(e) => setOneWay(e.target.checked)} />
        {t('faults.oneWay')}
      </label>
      <ClientSides
        sideNames={[t('faults.sideA'), t('faults.otherSide')]}
        clients={clients}
        onChange={(instance, own) => setChosen({ ...chosen, [instance]: own })}
      />
      <div className={styles.foot}>
        {!canCut && <span className={styles.why}>{t('faults.needBoth')}</span>}
        <Button
          look="strong"
          whyNot={canCut ? null : t('faults.needBoth')}
          onClick={() => void onCut()}
        >
          {t('faults.doCut')}
        </Button>
      </div>
    </>
  );
}

function FaultList() {
  const t = useT();
  const faults = useRun((run) => run.summary?.faults) ?? [];
  return (
    <section className={styles.now}>
      <h3>{t('faults.faultsNow')}</h3>
      {faults.length === 0 && <p className={styles.why}>{t('faults.none')}</p>}
      <ul>
        {faults.map((fault) => (
          <FaultRow key={fault.id} fault={fault} />
        ))}
      </ul>
    </section>
  );
}

function FaultRow({ fault }: { readonly fault: LinkFault }) {
  const session = useSession();
  const t = useT();
  const cards = useRun((run) => run.summary?.nodes) ?? [];
  const isLarge = useIsLargeCluster();
  const describe = (group: readonly number[]) =>
    isLarge
      ? describeSide(session, t, group)
      : formatList(
          t,
          group.map((node) => cards[node]?.name ?? ''),
        );
  const sides = {
    from: nameSide(describe(fault.from), fault.fromInstances, t),
    to: nameSide(describe(fault.to), fault.toInstances, t),
  };
  const word =
    fault.kind === 'slow'
      ? t('stage.wall_slow', { amount: fault.amount / 1_000 })
      : fault.kind === 'lossy'
        ? t('stage.wall_lossy', { amount: fault.amount / 10 })
        : t('stage.wall_cut');
  return (
    <li className={styles.fault}>
      <span>
        {word}:{' '}
        {fault.ways === 'one' ? t('faults.cutOneWay', sides) : t('faults.cutBetween', sides)}
      </span>
      <Button onClick={() => void giveInput(session, { type: 'link.heal', fault: fault.id })}>
        {t('faults.healOne')}
      </Button>
    </li>
  );
}
