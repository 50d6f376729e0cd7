import { useEffect, useState, type ReactNode } from 'react';
import { describeMassFailure, type RecoveryAction } from '../../charts/large/massFailure.ts';
import { useT } from '../../i18n/useT.ts';
import { frames } from '../../store/link/link.ts';
import { useNodeFacts } from '../../store/nodeFacts.ts';
import { isClusterRun, useRun, type RunState } from '../../store/run.ts';
import { runFault } from '../../store/runFault.ts';
import { needsRemedy } from '../../analysis/headline/findings.ts';
import type { Suggestion } from '../../analysis/headline/suggestions.ts';
import { hasUnservedKeys } from '../../analysis/headline/service.ts';
import type { HeadlineNode } from '../../analysis/headline/headlineNodes.ts';
import { Button } from '../../ui/Button.tsx';
import { useLargeCluster, useClusterStatus } from '../large/largeClusterNow.ts';
import { formatRecoveryAction, formatMassFailure } from '../large/formatMassFailure.ts';
import { SuggestionButton, useAim } from './SuggestionButton.tsx';
import { DiagnosedHeadline } from './DiagnosedHeadline.tsx';
import { faultsApplied } from './useHeadline.ts';
import { HeadlineRow } from './HeadlineRow.tsx';

/**
 * The headline for a mass failure: one sentence with counts, and one button. Smaller failures use
 * the normal headline.
 */
export function LargeHeadline({ children }: { readonly children: ReactNode }) {
  const t = useT();
  const [cluster, status, fields] = [useLargeCluster(), useClusterStatus(), frames.latest?.nodes];
  const nodes = useNodeFacts();
  const hasOtherEvent = useRun((run) => hasOngoingEvent(run, nodes));
  const massFailure =
    cluster && status && fields ? describeMassFailure(cluster, status, fields) : null;
  if (cluster === null || massFailure === null || (massFailure.kind === 'back' && hasOtherEvent))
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
function hasOngoingEvent(run: RunState, nodes: readonly HeadlineNode[]): boolean {
  const { summary } = run;
  if (summary === null) return false;
  const { causes, faults, failovers, operators, openSlots } = summary;
  return (
    causes.length + faults.length + openSlots.length > 0 ||
    failovers.some(({ waitingFor }) => waitingFor !== null) ||
    operators.some(({ state }) => state !== 'ended') ||
    hasUnservedKeys({ summary, nodes, isCluster: isClusterRun(run) })
  );
}

/** Whether the diagnosis has found a remedy that helps. */
function hasRemedy({ diagnosis }: RunState): boolean {
  const [best] = diagnosis?.isComplete === true ? diagnosis.trials : [];
  return needsRemedy(diagnosis) && best?.helps === true && best.remedy.kind !== 'wait';
}

/**
 * How long the text for screen readers is kept, which is long enough to read it aloud. It is then
 * cleared, because its node counts become stale. The visible headline always has the current
 * counts.
 */
const ANNOUNCE_INTERVAL_MS = 3_000;

/**
 * Returns the text to announce to screen readers. It is the headline from the time when the mass
 * failure last reached a new stage (`turn`), and it is cleared after a short time.
 */
function useAnnouncement(text: string, turn: string): string {
  const [announced, setAnnounced] = useState({ turn, text });
  if (announced.turn !== turn) setAnnounced({ turn, text });
  useEffect(() => {
    const timer = setTimeout(() => setAnnounced({ turn, text: '' }), ANNOUNCE_INTERVAL_MS);
    return () => clearTimeout(timer);
  }, [turn]);
  return announced.text;
}

interface SentenceProps {
  readonly text: string;
  readonly turn: string;
  readonly action: RecoveryAction | null;
  readonly label: string;
}

function Sentence({ text, turn, action: wanted, label }: SentenceProps) {
  const announced = useAnnouncement(text, turn);
  const isCured = useRun(hasRemedy);
  // Suggest no action if a scenario or shared link still has faults or commands scheduled, because
  // the action could interfere with them.
  const action = useRun((run) => faultsApplied(run).hasMore) || isCured ? null : wanted;
  const offers: Suggestion[] = [];
  const isOfMany = action !== null && action.nodes.length > 1;
  if (action !== null && !isOfMany)
    offers.push({ action: action.action, node: action.nodes[0] ?? -1 });
  useAim(offers);
  if (isCured) return <DiagnosedHeadline headline={text} offers={offers} />;
  return (
    <HeadlineRow text={text} announced={announced}>
      {offers.map((offer) => (
        <SuggestionButton key={offer.action} offer={offer} />
      ))}
      {isOfMany && (
        <Button
          look="strong"
          onClick={({ currentTarget }) => {
            currentTarget.closest('section')?.focus();
            void runFault(action.action, action.nodes);
          }}
        >
          {label}
        </Button>
      )}
    </HeadlineRow>
  );
}
