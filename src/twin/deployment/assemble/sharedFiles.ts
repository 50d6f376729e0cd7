/** Finds the servers that overwrite each other's files in a shared volume. */
import type { Fact } from '../../texts/TextReading.ts';
import { problemAt } from '../Refusal.ts';
import { serversIn, type Deployment } from './Deployment.ts';
import { isGap, valueOf, type Chosen, type Member } from './Member.ts';

export function sharedFiles(deployment: Deployment, chosen: Chosen): readonly Fact[] {
  const servers = serversIn(deployment).filter((one) => !chosen.get(one)?.some(isGap));
  const owners = new Map<string, Member>();
  return servers.flatMap((server) => {
    const { shared, at } = server.process.storage ?? {};
    if (shared === undefined || at === undefined) return [];
    const lines = chosen.get(server) ?? [];
    const file = [
      shared,
      ...['dbfilename', 'cluster-config-file', 'appendfilename'].map((name) =>
        valueOf(lines, name),
      ),
    ].join();
    const first = owners.get(file);
    if (first === undefined) owners.set(file, server);
    return first === undefined
      ? []
      : [
          problemAt('warning', 'sharedVolume', first.workload.name, at, {
            name: server.label,
            first: first.label,
            volume: shared,
          }),
        ];
  });
}
