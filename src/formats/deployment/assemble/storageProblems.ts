/** Finds the volumes and settings with which a server loses or overwrites its files. */
import type { Fact } from '../../texts/TextReading.ts';
import { problemAt } from '../Refusal.ts';
import type { Line } from '../Workload.ts';
import { serversIn, type Deployment } from './Deployment.ts';
import { isGap, lineOf, valueOf, type Chosen, type Member } from './Member.ts';

export function storageProblems(deployment: Deployment, chosen: Chosen): readonly Fact[] {
  const servers = serversIn(deployment).filter((one) => !chosen.get(one)?.some(isGap));
  const nodes = deployment.isCluster ? servers : [];
  return [
    ...nodes.flatMap(({ workload: { name }, process: { storage } }) =>
      storage?.isEphemeral ? [problemAt('warning', 'noVolume', name, storage.at, { name })] : [],
    ),
    ...sharedFiles(servers, chosen),
    ...deployment.shards.flatMap(({ master, replicas }) =>
      replicas.length > 0 && servers.includes(master)
        ? emptyRestart(master, chosen.get(master) ?? [], deployment.isCluster)
        : [],
    ),
  ];
}

function sharedFiles(servers: readonly Member[], chosen: Chosen): readonly Fact[] {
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
            name: server.workload.name,
            first: first.label,
            volume: shared,
          }),
        ];
  });
}

/** Source: Redis's documentation, "Safety of replication when master has persistence turned off". */
function emptyRestart(
  { workload: { name, isRestarted }, process: { storage } }: Member,
  lines: readonly Line[],
  isCluster: boolean,
): readonly Fact[] {
  const save = lineOf(lines, 'save');
  const hasFiles =
    save === undefined ||
    !/^save\s*(?:""|'')?$/i.test(save.text) ||
    /^(?:yes|\W)/i.test(valueOf(lines, 'appendonly') ?? '');
  const off = isRestarted && !hasFiles ? (lineOf(lines, 'appendonly') ?? save) : undefined;
  return [
    ...(off ? [problemAt('error', 'noPersistence', name, off.at, { name })] : []),
    ...(storage?.isEphemeral && !isCluster
      ? [problemAt('warning', 'noDataVolume', name, storage.at, { name })]
      : []),
  ];
}
