import { useEffect, useState, type ReactNode } from 'react';
import { describeMassFailure, type RecoveryAction } from '../../charts/crowd/crowdStory.ts';
import { useT } from '../../i18n/useT.ts';
import { frames } from '../../store/link/link.ts';
import { useNodeFacts } from '../../store/nodeFacts.ts';
import { isClusterRun, useRun, type RunState } from '../../store/run.ts';
import { runFault } from '../../store/runFault.ts';
import { needsRemedy } from '../../analysis/story/findings.ts';
import type { Suggestion } from '../../analysis/story/suggestions.ts';
import { hasUnservedKeys } from '../../analysis/story/service.ts';
import type { StoryNode } from '../../analysis/story/storyNodes.ts';
import { Button } from '../../ui/Button.tsx';
import { useCrowd, useClusterStatus } from '../crowd/crowdNow.ts';
import { formatRecoveryAction, formatMassFailure } from '../crowd/formatMassFailure.ts';
import { SuggestionButton, useAim } from './SuggestionButton.tsx';
import { DiagnosedHeadline } from './DiagnosedHeadline.tsx';
import { faultsApplied } from './useStory.ts';
import { Headline } from './Headline.tsx';

/**
 * The headline for a mass failure: one sentence with counts, and one button. Smaller failures use
 * the normal headline.
 */
export function CrowdSentence({ children }: { readonly children: ReactNode }) {
  const t = useT();
  const [crowd, standing, fields] = [useCrowd(), useClusterStatus(), frames.latest?.nodes];
  const nodes = useNodeFacts();
  const hasOtherNews = useRun((run) => hasOngoingEvent(run, nodes));
  const story = crowd && standing && fields ? describeMassFailure(crowd, standing, fields) : null;
  if (crowd === null || story === null || (story.kind === 'back' && hasOtherNews)) return children;
  const deed = story.kind === 'back' ? null : story.deed;
  return (
    <Told
      text={formatMassFailure(t, crowd, story)}
      // The counts change ten times a second, so screen readers are notified only when this key
      // changes, which happens when the failure enters a new phase.
      turn={
        story.kind === 'back'
          ? String(story.unaware > 0)
          : [story.nodes, story.stuck.length, story.waiting > 0].join()
      }
      deed={deed}
      label={deed === null ? '' : formatRecoveryAction(t, crowd, deed)}
    />
  );
}

/**
 * Whether an ongoing event is more important for the headline than the aftermath of the mass
 * failure.
 */
function hasOngoingEvent(run: RunState, nodes: readonly StoryNode[]): boolean {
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
 * How long the screen reader text is kept, which is long enough to read it aloud. After that its
 * counts would be stale, and the visible sentence has the current counts.
 */
const SPOKEN_MS = 3_000;

/**
 * Returns the text to announce to screen readers. It is the headline as of the last phase change,
 * and is cleared after a short time.
 */
function useSpoken(text: string, turn: string): string {
  const [spoken, setSpoken] = useState({ turn, text });
  if (spoken.turn !== turn) setSpoken({ turn, text });
  useEffect(() => {
    const timer = setTimeout(() => setSpoken({ turn, text: '' }), SPOKEN_MS);
    return () => clearTimeout(timer);
  }, [turn]);
  return spoken.text;
}

interface ToldProps {
  readonly text: string;
  readonly turn: string;
  readonly deed: RecoveryAction | null;
  readonly label: string;
}

function Told({ text, turn, deed: wanted, label }: ToldProps) {
  const spoken = useSpoken(text, turn);
  const isCured = useRun(hasRemedy);
  // If a scenario or shared link has more inputs scheduled, suggest no action, because it could
  // interfere with them.
  const deed = useRun((run) => faultsApplied(run).hasMore) || isCured ? null : wanted;
  const offers: Suggestion[] = [];
  const isOfMany = deed !== null && deed.nodes.length > 1;
  if (deed !== null && !isOfMany) offers.push({ deed: deed.action, node: deed.nodes[0] ?? -1 });
  useAim(offers);
  if (isCured) return <DiagnosedHeadline told={text} offers={offers} />;
  return (
    <Headline text={text} spoken={spoken}>
      {offers.map((offer) => (
        <SuggestionButton key={offer.deed} offer={offer} />
      ))}
      {isOfMany && (
        <Button
          look="strong"
          onClick={({ currentTarget }) => {
            currentTarget.closest('section')?.focus();
            void runFault(deed.action, deed.nodes);
          }}
        >
          {label}
        </Button>
      )}
    </Headline>
  );
}
