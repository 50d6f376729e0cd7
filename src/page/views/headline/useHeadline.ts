import type { TimedInput, WorldInput } from '../../../model/protocol/WorldInput.ts';
import { useT } from '../shared/language/useT.ts';
import { factsOfNow, useNodeFacts } from '../../store/nodeFacts.ts';
import { pickInputs } from '../../store/pickInputs.ts';
import { isClusterRun, type RunState } from '../../store/run.ts';
import { selectionStore, useSelection } from '../../store/selection.ts';
import {
  NO_HEADLINE,
  chooseHeadline,
  type Headline,
} from '../../../analysis/runs/headline/headline.ts';
import { isBreaking, faultKindIn } from '../../../analysis/runs/headline/faultKindIn.ts';
import {
  formatHeadline,
  withoutMeasurements,
} from '../../../text/sentences/headline/headlineWords.ts';
import { currentCast } from './cast.ts';
import type { RunSession } from '../../store/session/session.ts';
import { perRun } from '../../store/session/scoped.ts';
import { useRun, useSession } from '../../store/session/context.ts';

export interface PageHeadline extends Headline {
  /** Whether the run has had no faults yet. */
  readonly isUntouched: boolean;
}

/**
 * Returns the current headline data. It re-renders when something new happens, but not when only a
 * measurement changes, such as the length of an outage. `headlineNow` has the latest measurements.
 */
export function useHeadline(): PageHeadline {
  const session = useSession();
  const t = useT();
  // These hooks only subscribe to the stores that `headlineNow` reads.
  useNodeFacts();
  useSelection((selection) => selection.node);
  useRun(() => {
    const headline = headlineNow(session);
    const { lead, failover, offers, isUntouched, rollout } = headline;
    const text = formatHeadline(headline, currentCast(session), withoutMeasurements(t));
    return JSON.stringify([
      lead?.kind,
      failover?.id,
      failover?.outcome,
      headline.hazards.length + headline.versionWarnings.length,
      rollout?.state,
      offers,
      isUntouched,
      rollout?.startedAtUs,
      text,
    ]);
  });
  return headlineNow(session);
}

const knownOf = perRun(() => ({
  latest: null as { readonly key: readonly unknown[]; readonly headline: PageHeadline } | null,
}));

/** Returns the headline of the open run. It is chosen once for each summary. */
export function headlineNow(session: RunSession): PageHeadline {
  const known = knownOf(session);
  const run = session.state;
  const { summary } = run;
  if (summary === null) return EMPTY_HEADLINE;
  const nodes = factsOfNow(session);
  const selected = selectionStore.get(session).node;
  const { given, hasMore } = faultsApplied(run);
  const key = [summary, nodes, selected, given.length, hasMore, run.setup];
  if (known.latest?.key.every((part, at) => part === key[at]) === true)
    return known.latest.headline;
  const faultKind = faultKindIn(given, summary);
  const facts = { summary, nodes, selected, isCluster: isClusterRun(run) };
  const chosen = chooseHeadline({ ...facts, isScripted: hasMore, ...faultKind });
  known.latest = { key, headline: { ...chosen, isUntouched: !faultKind.wasBroken } };
  return known.latest.headline;
}

const EMPTY_HEADLINE: PageHeadline = { ...NO_HEADLINE, isUntouched: false };

const NO_INPUTS: readonly TimedInput[] = [];
const faultsAmong = pickInputs(isBreaking);

/**
 * Returns the faults that have been applied so far in the run's current history, and whether a
 * scenario script or shared link has more faults scheduled.
 */
export function faultsApplied({ branches, transport }: RunState): {
  readonly given: readonly WorldInput['type'][];
  readonly hasMore: boolean;
} {
  const inputs = branches.find(({ id }) => id === transport.branch)?.inputs ?? NO_INPUTS;
  const given = faultsAmong(inputs).filter(({ atUs }) => atUs <= transport.nowUs);
  // Inputs are in time order, so checking the last one shows whether any are still scheduled.
  const hasMore = (inputs.at(-1)?.atUs ?? 0) > transport.headUs;
  return { given: given.map(({ input }) => input.type), hasMore };
}

/** Returns the next fault that a script or a shared link has scheduled, or null if there is none. */
export function upcomingFault({ branches, transport }: RunState): TimedInput | null {
  const inputs = branches.find(({ id }) => id === transport.branch)?.inputs ?? NO_INPUTS;
  return faultsAmong(inputs).find(({ atUs }) => atUs > transport.nowUs) ?? null;
}
