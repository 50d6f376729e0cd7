/** Generates the next step of a script: a fault, a recovery or a command. */
import type { Draw } from '../Draw.ts';
import { strangersOf } from './acquaintance.ts';
import { drawCommand } from './drawCommand.ts';
import { myself } from './openDisagreements.ts';
import type { Scene } from './Scene.ts';
import type { ClusterSnapshot } from './ClusterSnapshot.ts';
import type { Table } from './Table.ts';

export function drawStep(draw: Draw, scene: Scene, clusterState: ClusterSnapshot): string {
  const { states } = clusterState;
  const paused = states.indexOf('paused');
  if (paused >= 0 && draw.chance(50)) return `resume ${paused}`;
  const dead = states.indexOf('dead');
  if (dead >= 0 && draw.chance(40)) return `${draw.chance(70) ? 'restart' : 'renew'} ${dead}`;
  const node = draw.pick([...states.keys()].filter((at) => states[at] === 'up'));
  const isWhole = paused < 0 && dead < 0;
  if (isWhole && draw.chance(20) && replicaCount(clusterState, node) < 2)
    return `${draw.pick(['kill', 'kill', 'pause', 'blink'])} ${node}`;
  const strangers = strangersOf(clusterState, node);
  if (strangers.length > 0 && draw.chance(30))
    return `${node}: CLUSTER MEET 127.0.0.1 port${draw.pick(strangers)}`;
  return `${node}: ${drawCommand({ draw, scene, clusterState, node })}`;
}

/** Counts a node's replicas. With several, the election's winner is random. */
function replicaCount({ tables }: ClusterSnapshot, node: number): number {
  const table = tables[node] as Table;
  const { id } = myself(table);
  return table.lines.filter(({ master }) => master === id).length;
}
