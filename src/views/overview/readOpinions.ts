/** The master that each Sentinel names, for the monitored master that is worst off. */
import { isOut } from '../../analysis/story/storyNodes.ts';
import { isSentinel } from '../../protocol/deployment.ts';
import type { SentinelView } from '../../protocol/sentinel/SentinelView.ts';
import type { RunSummary } from '../../protocol/Summary.ts';
import type { NodeFacts } from '../../store/nodeFacts.ts';

/** From the calmest to the most urgent. `absent`: the Sentinel itself is down, paused or monitors nothing. */
const STATES = [
  'absent',
  'up',
  'silent',
  'tilt',
  'reconfiguring',
  'sdown',
  'odown',
  'electing',
  'promoting',
] as const;
export type OpinionState = (typeof STATES)[number];

export interface SentinelReport {
  /** Many Sentinels that say the same are one opinion. */
  readonly sentinels: readonly number[];
  /** The node to which they send clients; -1 = none. */
  readonly master: number;
  readonly state: OpinionState;
  /** Another Sentinel has a newer configuration, which names another master. */
  readonly isOutdated: boolean;
}

export interface Opinions {
  /** The Sentinels' name for the master. */
  readonly name: string;
  readonly all: readonly SentinelReport[];
}

const SINGLE_OPINIONS_MAX = 4;

export function readOpinions(summary: RunSummary, nodes: readonly NodeFacts[]): Opinions {
  const running = summary.sentinels.filter(({ node }) => !isOut(nodes[node]?.state ?? 0));
  const urgency = (view: SentinelView): number => STATES.indexOf(stateOf(view, nodes));
  const [worst] = running.toSorted(
    (a, b) => urgency(b) - urgency(a) || b.configEpoch - a.configEpoch,
  );
  const views = running.filter(({ name }) => name === worst?.name);
  const [newest] = views.toSorted((a, b) => b.configEpoch - a.configEpoch);
  const single = summary.nodes.filter(isSentinel).map(({ index }): SentinelReport => {
    const view = views.find(({ node }) => node === index);
    return {
      sentinels: [index],
      master: view?.address ?? -1,
      state: view === undefined ? 'absent' : stateOf(view, nodes),
      isOutdated: view !== undefined && view.address !== newest?.address,
    };
  });
  return {
    name: worst?.name ?? '',
    all: single.length > SINGLE_OPINIONS_MAX ? grouped(single) : single,
  };
}

function stateOf(view: SentinelView, nodes: readonly NodeFacts[]): OpinionState {
  const { step, address } = view;
  if (view.tiltUntilUs >= 0) return 'tilt';
  if (step === 'reconf_slaves' || step === 'update_config') return 'reconfiguring';
  // SENTINEL FAILOVER promotes a replica while the master is up.
  if (step !== 'none' && view.isOdown) return step === 'wait_start' ? 'electing' : 'promoting';
  if (view.isOdown) return 'odown';
  if (view.isSdown) return 'sdown';
  return isOut(nodes[address]?.state ?? 0) ? 'silent' : 'up';
}

function grouped(opinions: readonly SentinelReport[]): readonly SentinelReport[] {
  const groups = new Map<string, SentinelReport>();
  for (const opinion of opinions) {
    const key = `${opinion.master}/${opinion.state}`;
    const sentinels = [...(groups.get(key)?.sentinels ?? []), ...opinion.sentinels];
    groups.set(key, { ...opinion, sentinels });
  }
  return [...groups.values()];
}
