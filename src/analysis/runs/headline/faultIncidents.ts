/** Lists the active faults that have caused neither an outage nor a failover. */
import type { NodeIndex } from '../../../model/protocol/WorldInput.ts';
import type { HeadlineFacts } from './HeadlineFacts.ts';
import { isOut, isPaused, type HeadlineNode } from './headlineNodes.ts';
import { changedAtUs, type Incident } from './Incident.ts';
import { restartNoteOf } from './restartNotes.ts';
import type { Statement } from './Statement.ts';
import { isRemoved } from '../../../model/protocol/deployment.ts';

export function faultIncidents(facts: HeadlineFacts): readonly Incident[] {
  const { reachability, nodeFaults, nodes, shards, clients } = facts.summary;
  const detail: Statement = { kind: 'available', shards: shards.length };
  return [
    ...stoppedNode(facts, detail),
    ...reachability.faults
      .filter(({ from, to }) => ![...from, ...to].some((node) => isRemoved(nodes[node])))
      .toSorted((a, b) => b.id - a.id)
      .map((fault): Incident => ({
        lead: { kind: 'link', fault },
        atUs: fault.sinceUs,
        sinceUs: fault.sinceUs,
        detail,
      })),
    ...(clients.instances ?? []).flatMap(({ pausedSinceUs: atUs }, instance): Incident[] =>
      atUs === null
        ? []
        : [{ lead: { kind: 'clientPaused', instance }, atUs, sinceUs: atUs, detail }],
    ),
    ...nodeFaults.map((fault): Incident => ({
      lead: { kind: 'nodeFault', fault },
      atUs: fault.sinceUs,
      sinceUs: fault.sinceUs,
      detail,
    })),
  ];
}

/** Reports the node that stopped last, together with the others in the same role and state. */
function stoppedNode(facts: HeadlineFacts, detail: Statement): readonly Incident[] {
  const { nodes, summary } = facts;
  const stopped = nodes.flatMap(({ state }, node) => (isOut(state) ? node : []));
  const last = summary.recent.changes.findLast(({ node }) => isOut(nodes[node]?.state ?? -1));
  const node = last?.node ?? stopped[0];
  if (node === undefined) return [];
  const isAlike = (other: NodeIndex): boolean =>
    roleOf(nodes[other]) === roleOf(nodes[node]) &&
    isPaused(nodes[other]) === isPaused(nodes[node]);
  const atUs = changedAtUs(facts, node);
  const note = restartNoteOf(facts, node);
  const lead = outStatement(facts, stopped.filter(isAlike));
  return [
    { lead, atUs, sinceUs: atUs, detail: note === null ? detail : { kind: 'restart', note } },
  ];
}

/** @param stopped nodes that are all down, or all paused */
export function outStatement({ nodes }: HeadlineFacts, stopped: readonly NodeIndex[]): Statement {
  const [role = 'node', ...others] = new Set(stopped.map((node) => roleOf(nodes[node])));
  const state = { nodes: stopped, isPaused: isPaused(nodes[stopped[0] ?? -1]) };
  return { kind: 'out', ...state, role: others.length === 0 ? role : 'node' };
}

function roleOf(node: HeadlineNode | undefined): 'replica' | 'sentinel' | 'node' {
  if (node?.isSentinel === true) return 'sentinel';
  return node?.isMaster === false ? 'replica' : 'node';
}
