/** Finds or creates the node of a server that starts in a lab. A node is identified by its port. */
import type { NodeKind } from '../../protocol/deployment.ts';
import type { Directives } from '../../protocol/Directives.ts';
import type { Process } from '../kernel/Process.ts';
import type { World } from '../kernel/World.ts';
import { addHost, admitProcess } from './addProcess.ts';

/**
 * Returns the stopped process, whose setup now has these directives. Each node has its own entry in
 * `world.hosts`, so that a network fault can separate two servers of one machine, as a firewall rule does.
 */
export function placeLabProcess(
  world: World,
  kind: NodeKind,
  port: number,
  config: Directives,
): Process {
  const { setup, processes } = world.shared;
  const known = world.processes.find((one) => one.port === port && one.kind === kind);
  if (known === undefined) {
    const host = addHost(world, '127.0.0.1');
    const shard = kind === 'sentinel' ? -1 : 0;
    return admitProcess(world, { kind, name: String(port), shard, host, port, config });
  }
  world.shared = {
    setup,
    processes: processes.map((one, at) => (at === known.index ? { ...one, config } : one)),
  };
  return known;
}
