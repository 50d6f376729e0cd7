/** Adds rollouts and automatic restarts to a headline, in place of the topics that they explain. */
import type { Hazard } from '../../protocol/Hazard.ts';
import type { ContainerPhase } from '../../protocol/supervisor/SupervisorView.ts';
import type { NodeIndex } from '../../protocol/WorldInput.ts';
import type { HeadlineCode } from './HeadlineCode.ts';
import type { HeadlineFacts } from './HeadlineFacts.ts';
import { restartNotes, type RestartNote } from './restartNotes.ts';
import { reportRollout, type RolloutReport } from './rolloutReport.ts';
import type { Suggestion } from './suggestions.ts';
import type { HeadlineTopic } from './topics.ts';

/** The fields of a `Headline` that depend on the supervisor. */
interface Supervised extends HeadlineTopic {
  readonly hazards: readonly Hazard[];
  readonly alsoOut: readonly NodeIndex[];
  readonly offers: readonly Suggestion[];
  readonly rollout: RolloutReport | null;
  readonly restarts: readonly RestartNote[];
}

type Codes = ReadonlySet<HeadlineCode | null>;

/** These topics assume that their node stays down, or that it never had data. */
const OF_ONE_NODE: Codes = new Set([
  'serverDown',
  'downWithReplica',
  'downWithoutReplica',
  'replicaDown',
  'replicaGone',
  'sentinelDown',
  'sentinelGone',
  'slotlessDown',
  'slotless',
] as const);
/** These topics report a finished failover, which the report of a rollout sums up. */
const FINISHED: Codes = new Set([
  'replaced',
  'promoted',
  'rejoined',
  'returned',
  'emptied',
] as const);
const NO_TOPIC = { code: null, failover: null, node: -1, cause: null } as const;

export function withSupervisor<H extends Supervised>(headline: H, facts: HeadlineFacts): H {
  const containers = facts.summary.supervisor?.containers;
  if (containers === undefined) return headline;
  const rollout = reportRollout(facts);
  const all = restartNotes(facts);
  const phaseOf = (node: NodeIndex): ContainerPhase | undefined => containers[node]?.phase;
  const isNoted = (node: NodeIndex): boolean =>
    all.some(({ state, nodes }) => state !== 'restarted' && nodes.includes(node));
  const { code, node, cause } = headline;
  const isExplained =
    (OF_ONE_NODE.has(code) && (isNoted(node) || containers[node]?.hasLostFiles === true)) ||
    (code === 'refusesWrites' && cause?.nodes.every((one) => phaseOf(one) === 'terminating')) ||
    (code === 'whole' && (rollout !== null || containers.some((one) => isNoted(one.node)))) ||
    (FINISHED.has(code) && rollout !== null);
  const isUseful = (offer: Suggestion): boolean =>
    offer.action === 'restart'
      ? phaseOf(offer.node) === 'stopped'
      : rollout === null || (offer.action !== 'kill' && offer.action !== 'isolate');
  const explained = isExplained === true ? { ...headline, ...NO_TOPIC } : headline;
  const isUnnamed = isExplained === true && phaseOf(node) === 'stopped';
  return {
    ...explained,
    // The report has every outage of the rollout.
    ...(rollout?.outages && { outageUs: null }),
    rollout,
    restarts: all
      .filter((note) => !isRoutine(note, rollout))
      .flatMap((note) => unlessStated(note, explained)),
    alsoOut: [...(isUnnamed ? [node] : []), ...headline.alsoOut].filter((one) => !isNoted(one)),
    offers: headline.offers.filter(isUseful),
  };
}

/** Whether a note adds little to the report of a rollout, which names the masters that it stopped. */
function isRoutine({ state, nodes, reason }: RestartNote, rollout: RolloutReport | null): boolean {
  if (rollout === null || reason !== null) return false;
  const isOfStep = state === 'stopping' || state === 'newPod' || state === 'inPlace';
  return (
    state === 'restarted' || (isOfStep && nodes.every((one) => rollout.stoppedNow.includes(one)))
  );
}

/** Leaves out an empty master if the topic or a hazard already says that it restarted empty. */
function unlessStated(
  note: RestartNote,
  { code, failover, hazards }: Supervised,
): readonly RestartNote[] {
  if (note.state !== 'empty' && note.state !== 'stray') return [note];
  const stated = [
    code === 'emptied' ? failover?.master : -1,
    hazards.find(({ id }) => id === 'wipedReplicas')?.master,
  ];
  const nodes = note.nodes.filter((node) => !stated.includes(node));
  return nodes.length === 0 || code === 'dissolved' ? [] : [{ ...note, nodes }];
}
