import { failoversOf } from '../../../model/protocol/failover/episodeSources.ts';
import type { ReactNode } from 'react';
import { describeMassFailure, type RecoveryAction } from '../../charts/large/massFailure.ts';
import { useT } from '../shared/language/useT.ts';
import type { RunState } from '../../store/run.ts';
import { isFullyAvailable } from '../../../analysis/runs/headline/downtime.ts';
import { findLatestOperation } from '../../../analysis/runs/headline/operationReport.ts';
import { useLargeCluster, useClusterStatus } from '../shared/largeCluster/largeClusterNow.ts';
import {
  formatRecoveryAction,
  formatMassFailure,
} from '../shared/largeCluster/formatMassFailure.ts';
import { faultsApplied, useHeadline } from './useHeadline.ts';
import { HeadlineRow } from './HeadlineRow.tsx';
import { headlineText } from './headlineText.ts';
import { RemedySearch } from './RemedySearch.tsx';
import { Repairs } from './Repairs.tsx';
import { useRun, useSession } from '../../store/session/context.ts';

/**
 * The headline for a mass failure: one sentence with counts, and one button. Smaller failures use
 * the normal headline.
 */
export function LargeHeadline({ children }: { readonly children: ReactNode }) {
  const session = useSession();
  const t = useT();
  const cluster = useLargeCluster();
  const status = useClusterStatus();
  const fields = session.frames.latest?.nodes;
  const hasOtherEvent = useRun(hasOngoingEvent);
  const hasRollout = useHeadline().rollout !== null;
  const massFailure =
    cluster && status && fields ? describeMassFailure(cluster, status, fields) : null;
  // A rollout fails one master after another on purpose, and the normal headline sums that up.
  if (
    cluster === null ||
    hasRollout ||
    massFailure === null ||
    (massFailure.kind === 'back' && hasOtherEvent)
  )
    return children;
  const action = massFailure.kind === 'back' ? null : massFailure.action;
  return (
    <Sentence
      text={formatMassFailure(t, cluster, massFailure)}
      // The headline's counts change ten times a second. To avoid constant announcements, screen
      // readers are notified only when this key changes, which happens when the failure reaches a
      // new stage.
      turn={
        massFailure.kind === 'back'
          ? String(massFailure.unaware > 0)
          : [massFailure.nodes, massFailure.stuck.length, massFailure.waiting > 0].join()
      }
      action={action}
      label={action === null ? '' : formatRecoveryAction(t, cluster, action)}
    />
  );
}

/**
 * Whether an ongoing event is more important for the headline than the aftermath of the mass
 * failure.
 */
function hasOngoingEvent({ summary }: RunState): boolean {
  if (summary === null) return false;
  const { causes, faults, operators, openSlots } = summary;
  const failovers = failoversOf(summary);
  return (
    summary.application !== undefined ||
    causes.length + faults.length + openSlots.length > 0 ||
    failovers.some(({ waitingFor }) => waitingFor !== null) ||
    (findLatestOperation(summary)?.startedAtUs ?? -1) > (failovers.at(-1)?.faultAtUs ?? 0) ||
    operators.some(({ state }) => state !== 'ended') ||
    !isFullyAvailable(summary.availability)
  );
}

interface SentenceProps {
  readonly text: string;
  readonly turn: string;
  readonly action: RecoveryAction | null;
  readonly label: string;
}

function Sentence({ text, turn, action: wanted, label }: SentenceProps) {
  const session = useSession();
  const t = useT();
  const current = useHeadline();
  // Suggest no action if a scenario or shared link still has faults or commands scheduled, because
  // the action could interfere with them.
  const repair = useRun((run) => faultsApplied(run).hasMore) ? null : wanted;
  const repairs = {
    headline: { ...current, offers: [] },
    ...(repair && { mass: { repair, label } }),
  };
  const own = headlineText(session, t, text);
  const stage = [turn, current.lead?.kind === 'outage', current.support?.kind === 'lost'].join();
  const words = { text: own.text, running: { read: own.running?.read ?? (() => own.text), stage } };
  return (
    <HeadlineRow {...words} notes={<RemedySearch />}>
      <Repairs {...repairs} isDiagnosed />
    </HeadlineRow>
  );
}
