import { useT } from '../../shared/language/useT.ts';
import { EMBEDDING } from '../../../store/embedding.ts';
import type { RunState } from '../../../store/run.ts';
import { guidedStore } from '../../../store/you/guided.ts';
import { Action } from '../Action.ts';
import { faultsApplied, upcomingFault, type PageHeadline } from '../useHeadline.ts';
import { startLesson } from './startGuides.ts';
import { useRun, useScopedStore, useSession } from '../../../store/session/context.ts';

/** The runs of the three modes. Another setup may have passwords, a supervisor or a script. */
const SCENARIOS: ReadonlySet<string | undefined> = new Set(['three', 'watched', 'plain']);
const NODES_MAX = 24;
/** A majority must remain when one master of a cluster fails. */
const SHARDS_MIN = 3;

/** Offers the first minute before the first fault, and after a first failover that lost nothing. */
export function MinuteOffer({ headline }: { readonly headline: PageHeadline }) {
  const session = useSession();
  const t = useT();
  const hasStarted = useScopedStore(guidedStore, (state) => state.hasStarted);
  const isPossible = useRun(canLoseWrite);
  const isSpared = useRun((run) => !hasStarted && hasSurvivedKill(run));
  const isNodeDown = headline.offers.some(({ action }) => action === 'restart');
  if (!isPossible) return null;
  if (headline.isUntouched)
    return (
      headline.offers[0]?.action === 'kill' && (
        <Action
          rank="spare"
          label={t('headline.followWrite')}
          onSelect={() => startLesson(session)}
        />
      )
    );
  return (
    isSpared &&
    isNodeDown && (
      <Action
        rank="main"
        look="strong"
        label={t('headline.loseWrite')}
        consequence={t('headline.loseWriteDoes')}
        onSelect={() => startLesson(session)}
      />
    )
  );
}

function canLoseWrite(run: RunState): boolean {
  const { setup, summary, isLive } = run;
  if (summary === null || isLive || EMBEDDING !== null || !SCENARIOS.has(setup?.scenario))
    return false;
  const sizes = summary.shards
    .map(
      ({ nodes }) => nodes.filter((node) => summary.nodes[node]?.membership !== 'removed').length,
    )
    .filter((size) => size > 0);
  return (
    summary.nodes.length <= NODES_MAX &&
    summary.application === undefined &&
    summary.supervisor === undefined &&
    upcomingFault(run) === null &&
    sizes.every((size) => size > 1) &&
    (summary.slots === undefined ? sizes.length === 1 : sizes.length >= SHARDS_MIN)
  );
}

function hasSurvivedKill(run: RunState): boolean {
  if (run.summary === null || faultsApplied(run).given.join() !== 'node.kill') return false;
  const { ledger, availability, ownership } = run.summary;
  return (
    ledger.lost + ledger.atRisk === 0 &&
    availability.outages.length > 0 &&
    availability.outages.every(({ isOver }) => isOver) &&
    ownership.some(({ claimants }) => claimants.some(({ promotion }) => promotion !== undefined))
  );
}
