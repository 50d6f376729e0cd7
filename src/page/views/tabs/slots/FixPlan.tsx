import { Wrench } from 'lucide-react';
import { listOldKeys } from '../../../../analysis/runs/headline/moveHeadline.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import type { OpenSlot } from '../../../../model/protocol/SlotMigration.ts';
import { offers, useAllows } from '../../../store/challenge/rules.ts';
import { startJob } from '../../../store/console/backgroundJob.ts';
import { fixSteps, type FixStep } from '../../../store/console/fixSteps.ts';
import { finishLine } from '../../../store/console/operatorLines.ts';
import { isRunningMaster, useNodeFacts } from '../../../store/nodeFacts.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './FixPlan.module.css';
import { KeyRow } from './KeyRow.tsx';
import { useDryRun } from './useDryRun.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

/**
 * For a slot that is stuck in migration, shows what clients experience and how the migration
 * would be finished.
 */
export function FixPlan({ open, all }: { readonly open: OpenSlot; readonly all: number }) {
  const session = useSession();
  const t = useT();
  const nodes = useRun((run) => run.summary?.nodes);
  const facts = useNodeFacts();
  const known = nodes?.find(({ index }) => isRunningMaster(facts[index]));
  const argv = known === undefined ? [] : finishLine(known);
  // The command repairs every open slot, so old keys in any of them rule it out.
  const hasOldKeys = useRun(({ summary }) => listOldKeys(summary?.openSlots ?? []).length > 0);
  const canFix = offers(useAllows(), argv.join(' ')) && !hasOldKeys;
  const stamp = open.sides.map(({ node, keyCount }) => `${node}:${keyCount}`).join();
  const dryRun = useDryRun(argv.join(' '), `${open.slot} ${stamp}`);
  return (
    <>
      <Meanwhile open={open} />
      {hasOldKeys && <p role="note">{t('slots.oldKeys')}</p>}
      <h3>{t('slots.whatFixDoes')}</h3>
      {dryRun === null && <p className={styles.trying}>{t('slots.trying')}</p>}
      {dryRun === 'unknown' && <p className={styles.trying}>{t('slots.unforeseen')}</p>}
      {dryRun !== null && dryRun !== 'unknown' && (
        <Outcome open={open} fix={fixSteps(open, dryRun)} />
      )}
      <div className={styles.actions}>
        {canFix && (
          <Button look="strong" onClick={() => void startJob(session, 0, argv)}>
            <Wrench size={14} aria-hidden />
            {t('slots.runFix')}
          </Button>
        )}
        {all > 1 && <span className={styles.note}>{t('slots.fixesAll', { count: all })}</span>}
      </div>
    </>
  );
}

function Outcome({
  open,
  fix,
}: {
  readonly open: OpenSlot;
  readonly fix: ReturnType<typeof fixSteps>;
}) {
  const t = useT();
  const nameOf = useNameOf();
  return (
    <>
      <KeyRow title={t('slots.now')} sides={open.sides} />
      <KeyRow title={t('slots.after')} sides={fix.after} previous={open.sides} />
      <ol className={styles.steps}>
        {fix.steps.map((step, at) => (
          <li key={at}>{describeStep(t, step, open.slot, nameOf)}</li>
        ))}
      </ol>
    </>
  );
}

function describeStep(t: T, step: FixStep, slot: number, nameOf: (node: number) => string): string {
  switch (step.kind) {
    case 'carries':
      return t('slots.fixCarries', {
        count: step.keys,
        from: nameOf(step.from),
        to: nameOf(step.to),
      });
    case 'closes':
      return t('slots.fixCloses', { at: nameOf(step.at) });
    case 'announce':
      return t('slots.fixAnnounce', { owner: nameOf(step.owner), slot });
    case 'givesUp':
      return t('slots.fixGivesUp', { why: step.why });
  }
}

/**
 * Shows how the source node replies to clients while the slot is stuck in migration. If no node has
 * the slot in the MIGRATING state, clients are never redirected to the other nodes that hold its
 * keys.
 */
function Meanwhile({ open: { sides } }: { readonly open: OpenSlot }) {
  const t = useT();
  const nodes = useRun((run) => run.summary?.nodes);
  const source = sides.find(({ state }) => state === 'migrating');
  const at = nodes?.[source?.node ?? -1]?.name;
  const to = nodes?.[source?.other ?? -1]?.name;
  if (at === undefined || to === undefined)
    return <p className={styles.note}>{t('slots.onlyImporting')}</p>;
  return (
    <table className={styles.answers}>
      <thead>
        <tr>
          <th scope="col">{t('slots.askedAt', { at })}</th>
          <th scope="col">{t('slots.answer')}</th>
        </tr>
      </thead>
      <tbody>
        <tr>
          <td>{t('slots.keyThere', { at })}</td>
          <td>{t('slots.itsValue')}</td>
        </tr>
        <tr>
          <td>{t('slots.keyGone')}</td>
          <td>{t('slots.answerAsk', { to })}</td>
        </tr>
        <tr>
          <td>{t('slots.keysApart')}</td>
          <td className={styles.bad}>{t('slots.answerTryAgain')}</td>
        </tr>
      </tbody>
    </table>
  );
}
