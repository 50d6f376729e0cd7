import { Fragment, useEffect, useRef } from 'react';
import {
  cancelProposal,
  confirmProposal,
  proposalInputs,
  setClientSide,
  useProposal,
  type ProposedPartition,
} from '../../../store/partitionProposal.ts';
import { formatList } from '../../../../text/i18n/translate.ts';
import { Button } from '../../../ui/Button.tsx';
import { listenForKeys } from '../../../ui/listenForKeys.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import { ClientSides } from './ClientSides.tsx';
import styles from './PartitionProposal.module.css';
import { describeSide } from './PartitionSide.tsx';
import type { RunSession } from '../../../store/session/session.ts';
import { useSession } from '../../../store/session/context.ts';
import { namesOf } from '../../../store/nodeNames.ts';

/** This many names fit on two lines. */
const NAMES_MAX = 16;
const WITH_OWN_KEYS = 'input, textarea, [contenteditable], [role="menu"], [role="dialog"]';

/** Shows a proposed partition with the side of each client instance, until the user confirms or cancels it. */
export function PartitionProposal() {
  const proposal = useProposal();
  return proposal && <ProposalForm proposal={proposal} />;
}

function ProposalForm({ proposal }: { readonly proposal: ProposedPartition }) {
  const session = useSession();
  const t = useT();
  const confirm = useRef<HTMLButtonElement>(null);
  const cancel = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    const focused = document.activeElement;
    confirm.current?.focus({ preventScroll: true });
    const stopListening = listenForKeys(({ key, target }) => {
      if (key === 'Escape') return () => cancelProposal(session);
      return key === 'Enter' && target !== cancel.current
        ? () => confirmProposal(session)
        : undefined;
    }, WITH_OWN_KEYS);
    return () => {
      stopListening();
      const hasLostFocus = document.activeElement === document.body;
      if (hasLostFocus && focused instanceof HTMLElement) focused.focus({ preventScroll: true });
    };
  }, [session]);
  const sideNames = proposal.sides.map((_, side) => t('faults.side', { number: side + 1 }));
  return (
    <section className={styles.proposal} aria-label={t('faults.proposal')}>
      <dl className={styles.sides}>
        {proposal.sides.map((nodes, side) => (
          <Fragment key={side}>
            <dt>{sideNames[side]}</dt>
            <dd>{listNodes(session, t, nodes)}</dd>
          </Fragment>
        ))}
      </dl>
      <ClientSides
        sideNames={sideNames}
        clients={proposal.clients}
        onChange={(instance, side) => setClientSide(session, instance, side)}
      />
      <div className={styles.buttons}>
        <Button ref={cancel} onClick={() => cancelProposal(session)}>
          {t('faults.cancel')}
        </Button>
        <Button
          ref={confirm}
          look="strong"
          whyNot={proposalInputs(session, proposal).length > 0 ? null : t('faults.needBoth')}
          onClick={() => void confirmProposal(session)}
        >
          {t('faults.doCut')}
        </Button>
      </div>
    </section>
  );
}

function listNodes(session: RunSession, t: T, nodes: readonly number[]): string {
  if (nodes.length === 0) return t('faults.noNodes');
  return nodes.length > NAMES_MAX
    ? describeSide(session, t, nodes)
    : formatList(t, nodes.map(namesOf(session)));
}
