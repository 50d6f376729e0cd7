/**
 * Collects the master that each Sentinel reports. If the Sentinels monitor several masters, the one
 * in the worst state is used.
 */
import { isOut } from '../../analysis/headline/headlineNodes.ts';
import { isSentinel } from '../../protocol/deployment.ts';
import type { SentinelView } from '../../protocol/sentinel/SentinelView.ts';
import type { RunSummary } from '../../protocol/Summary.ts';
import type { NodeFacts } from '../../store/nodeFacts.ts';

/**
 * The states that a Sentinel can report, from least to most urgent. `absent` means that the
 * Sentinel itself is down, is paused or monitors no master.
 */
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
export type ReportedState = (typeof STATES)[number];

export interface SentinelReport {
  /**
   * The Sentinels that report this master and state. If there are many Sentinels, identical reports
   * are merged.
   */
  readonly sentinels: readonly number[];
  /** The node to which these Sentinels direct clients, or -1 if there is none. */
  readonly master: number;
  readonly state: ReportedState;
  /** Whether another Sentinel has a newer configuration with a different master. */
  readonly isOutdated: boolean;
}

export interface SentinelReports {
  /** The Sentinels' name for the master. */
  readonly name: string;
  readonly all: readonly SentinelReport[];
}

const SINGLE_REPORTS_MAX = 4;

export function readSentinelReports(
  summary: RunSummary,
  nodes: readonly NodeFacts[],
): SentinelReports {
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
    all: single.length > SINGLE_REPORTS_MAX ? grouped(single) : single,
  };
}

function stateOf(view: SentinelView, nodes: readonly NodeFacts[]): ReportedState {
  const { step, address } = view;
  if (view.tiltUntilUs >= 0) return 'tilt';
  if (step === 'reconf_slaves' || step === 'update_config') return 'reconfiguring';
  // Report an election or promotion only if the master is ODOWN, because SENTINEL FAILOVER also
  // promotes a replica while the master is up.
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
