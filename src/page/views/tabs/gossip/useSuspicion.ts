import { failoversOf } from '../../../../model/protocol/failover/episodeSources.ts';
import { useMemo, useState } from 'react';
import {
  listSuspects,
  suspicionCurve,
  type Suspect,
  type SuspicionCurve,
} from '../../../charts/failureDetection/suspicionCurve.ts';
import { useFailureSubject } from '../../../store/subject.ts';
import { useTrace } from '../../../store/trace.ts';
import { FollowedModel } from '../../shared/runData/FollowedModel.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

export interface Suspicion {
  readonly node: number;
  readonly curve: SuspicionCurve;
  readonly nowUs: number;
  /** All nodes that have a curve, and the function that chooses one of them. */
  readonly suspects: readonly Suspect[];
  readonly choose: (node: number) => void;
}

/** Returns the latest suspicion, by default that of the picture's subject or of a master, or null if no node has been suspected. */
export function useSuspicion(): Suspicion | null {
  const session = useSession();
  const followed = useMemo(() => new FollowedModel(session), [session]);
  const [chosen, choose] = useState(-1);
  const summary = useRun((run) => run.summary);
  const subject = useFailureSubject();
  const { list } = useTrace((trace) => trace);
  if (summary === null) return null;
  const { nowUs } = summary;
  const failovers = failoversOf(summary);
  const suspects = listSuspects(list.events, list.firstIndexAt(nowUs + 1));
  const masters = new Set(failovers.map(({ master }) => master));
  const suspect =
    suspects.find(({ node }) => node === chosen) ??
    suspects.find(({ node }) => node === subject) ??
    suspects.find(({ node }) => masters.has(node)) ??
    suspects[0];
  if (suspect === undefined) return null;
  const { node, silentSinceUs } = suspect;
  const lane = followed.read([node])?.lanes.find((one) => one.node === node);
  if (lane === undefined) return null;
  return { node, curve: suspicionCurve(lane, silentSinceUs, nowUs), nowUs, suspects, choose };
}
