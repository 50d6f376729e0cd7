/** The latest redirected request of the workload's clients. Has no side effects. */
import { SECOND_US } from '../../../../model/base/timeUnits.ts';
import type { MigrationView, RedirectedRequest } from '../../../../model/protocol/MigrationView.ts';
import { nodeAt } from '../../connections/endpoints.ts';
import type { World } from '../../kernel/World.ts';
import { keySlotOf, keyText } from '../../keyspace/workloadKeys.ts';

const RECENT_US = 5 * SECOND_US;

/** A request that still waits gives way to an answered one with the same redirects. */
export function latestRequest(
  world: World,
  ranges: MigrationView['ranges'],
  sinceUs: number,
): RedirectedRequest | null {
  const fromUs = Math.max(sinceUs, world.nowUs - RECENT_US);
  const recent = (world.clients.redirected ?? []).filter(({ key, atUs }) => {
    const slot = keySlotOf(key);
    return atUs >= fromUs && ranges.some(([first, last]) => first <= slot && slot <= last);
  });
  const latest = recent.at(-1);
  if (latest === undefined) return null;
  const { atUs, key, isWrite, endpoints, redirects, result } =
    recent.findLast((one) => one.result && one.redirects.join() === latest.redirects.join()) ??
    latest;
  const nodes = endpoints.map((endpoint) => nodeAt(world, endpoint));
  const attempts = nodes.map((node, at) => {
    const kind = redirects[at];
    const reply = kind ? { kind, to: nodes[at + 1] ?? -1 } : result;
    return { node, isAsking: at > 0 && redirects[at - 1] === 'ASK', reply };
  });
  return { atUs, command: isWrite ? 'SET' : 'GET', key: keyText(key), attempts };
}
