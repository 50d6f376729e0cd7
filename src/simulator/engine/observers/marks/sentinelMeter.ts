/** Chooses the count that matters most on a Sentinel, and reads it from the replies that it has. */
import type { Meter } from '../../../../model/protocol/Marks.ts';
import { Flag, has, type Master, type Peer, type Sentinel } from '../../sentinel/SentinelState.ts';
import { votesNeeded } from '../../sentinel/votes.ts';
import { listedNode } from '../listedNode.ts';
import type { ElectionLog } from './ElectionLog.ts';
import { splitVoters } from './splitVoters.ts';
import type { TimeoutWatch } from './timeouts.ts';

export function sentinelMeter(
  me: Sentinel,
  elections: ElectionLog,
  watch: TimeoutWatch<Master> | undefined,
): Meter | undefined {
  const replaced = me.state.masters.find(
    (master) => master.failoverState !== 'none' && !has(master, Flag.forceFailover),
  );
  if (replaced !== undefined) return votesMeter(me, replaced, elections);
  if (watch === undefined || watch.mark.state === 'overdue') return undefined;
  return watch.subject.failoverState === 'none' ? quorumMeter(me, watch.subject) : undefined;
}

function quorumMeter(me: Sentinel, master: Master): Meter {
  const counted = listSentinels(me, master, (one) =>
    has(one, one === master ? Flag.sDown : Flag.masterDown),
  );
  return { ...describeCount(me, master, counted), kind: 'quorum', needed: master.quorum };
}

function votesMeter(me: Sentinel, master: Master, elections: ElectionLog): Meter {
  const { id, currentEpoch } = me.state;
  const isLeader = master.failoverState !== 'wait_start';
  // As in sentinelGetLeader, a candidate counts its peers' votes in the current epoch.
  const epochOf = (one: Master | Peer): number =>
    isLeader || one === master ? master.failoverEpoch : currentEpoch;
  const named = listSentinels(
    me,
    master,
    (one) => one.leader === id && one.leaderEpoch === epochOf(one),
  );
  // A leader forgets a vote five seconds after the voter's last reply, but it stays elected.
  const won = isLeader ? elections.findLeaderEvent(me.server.process, master.name) : undefined;
  const needed = Number(won?.facts['needed'] ?? votesNeeded(master));
  const length = Math.max(named.length, isLeader ? needed : 0);
  const counted = Array.from({ length }, (_, at) => named[at] ?? -1);
  return { ...describeCount(me, master, counted), kind: 'votes', needed };
}

function describeCount(
  me: Sentinel,
  master: Master,
  counted: readonly number[],
): Omit<Meter, 'kind' | 'needed'> {
  const all = listSentinels(me, master, () => true);
  return {
    node: me.server.process,
    about: listedNode(me.world, master),
    ...splitVoters(all, counted),
  };
}

/** A Sentinel keeps its own opinion and vote in its record of the master. */
function listSentinels(
  { world, server }: Sentinel,
  master: Master,
  isCounted: (record: Master | Peer) => boolean,
): readonly number[] {
  const peers = master.sentinels.filter(isCounted).map((peer) => listedNode(world, peer));
  return [...(isCounted(master) ? [server.process] : []), ...peers.toSorted((a, b) => a - b)];
}
