import { itemsOf, parsePairs } from '../evidence/replies.ts';
import type { Instance, SentinelReport, Servers } from '../evidence/Servers.ts';

export type MonitoredMaster = Pick<SentinelReport, 'master' | 'peers'>;

/** Every master in a Sentinel's reply to SENTINEL MASTERS, with the other Sentinels that it knows. */
export function monitoredMasters(now: Servers, node: number): readonly MonitoredMaster[] {
  const list = (...words: readonly string[]): readonly Instance[] =>
    itemsOf(now.ask(node, 'SENTINEL', ...words))
      .map(parsePairs)
      .map((fields) => ({ node: now.nodeAt(fields['ip'], fields['port']), fields }));
  return list('MASTERS').map((master) => ({
    master,
    peers: list('SENTINELS', master.fields['name'] ?? ''),
  }));
}
