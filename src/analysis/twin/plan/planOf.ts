/**
 * Decides what the twin of a deployment looks like. Whatever the texts leave open gets a default,
 * and each default is listed as an assumption.
 */
import type { TopologySetup } from '../../../model/protocol/CountedSetup.ts';
import type { Mode } from '../../../model/protocol/deployment.ts';
import { SERVER_LABELS, type ServerName } from '../../../model/protocol/servers/serverNames.ts';
import { storedName } from '../../../model/formats/settings/directives.ts';
import { NODE_TIMEOUT_MS } from './runOfNodes.ts';
import { rankLists } from '../texts/clusterNodes/NodeList.ts';
import { withOwnMasters } from '../texts/clusterNodes/withOwnMasters.ts';
import { isUndecided } from '../texts/clusterNodes/listDifferences.ts';
import { configOfAll, differencesOfLists, type Gathered } from '../texts/gather.ts';
import { proposedServer } from '../texts/originOf.ts';
import type { ConfDirective } from '../texts/readRedisConf.ts';
import { shortList } from '../texts/shortList.ts';
import { fact, type Fact } from '../texts/TextReading.ts';
import { fitsMode, mergeCounts, type TopologyCounts } from '../texts/topology/TopologyCounts.ts';
import { membersOf } from '../texts/topology/ServerGroup.ts';
import { isDeployed, type TwinLayout } from './TwinLayout.ts';
import { placementAssumptions } from './placement.ts';
import { planAccess } from './planAccess.ts';
import { planGroups, type GroupPlan } from './planGroups.ts';
import { planSettings, type PlannedSettings } from './planSettings.ts';
import { shardsOfFiles } from './shardsOfFiles.ts';
import { planState, withBoundMasters } from './planState.ts';
import { withReleases } from '../texts/versions/withReleases.ts';
import { standInAssumptions } from './standInAssumptions.ts';

export interface Plan extends PlannedSettings {
  readonly server: ServerName;
  readonly topology: TopologySetup;
  readonly assumptions: readonly Fact[];
}

/** The smallest cluster that can fail over, and the smallest that `redis-cli --cluster` creates. */
const CLUSTER_MASTERS = 3;

/**
 * @param current the server to keep if the texts do not name one
 * @returns null if the texts describe no deployment
 */
export function planOf(given: Gathered, current: ServerName): Plan | null {
  if (!describesDeployment(given)) return null;
  const assumed: Fact[] = [];
  const { gathered, counts, mode } = chooseMode(given, assumed);
  const { watched, parts } = gathered;
  const nodes = mode === 'cluster' ? gathered.nodes : null;
  const { topology, ...servers } =
    mode === 'cluster'
      ? planCluster(gathered, assumed)
      : planGroups(gathered, { ...counts, mode }, assumed);
  const layout: TwinLayout = {
    ...servers,
    groups: withBoundMasters({ mode, groups: servers.groups }, gathered),
    mode,
    nodes,
    sentinelConfig: watched?.conf.sentinels?.own ?? {},
    replicaConfig: {},
    ...(gathered.origin?.release && { release: gathered.origin.release }),
  };
  assumed.push(
    ...placementAssumptions(layout, topology.sentinels?.count ?? 0),
    ...readersAssumptions(gathered),
    ...(nodes === null ? [] : listAssumptions(gathered)),
  );
  const server = chooseServer(gathered, current, assumed);
  const planned = planSettings(gathered, withReleases(layout, parts), assumed);
  return {
    ...planState(
      planAccess(planned, watched?.kind === 'conf' || isDeployed(layout), assumed),
      gathered,
      assumed,
    ),
    server,
    topology,
    assumptions: [...new Map(assumed.map((one) => [JSON.stringify(one), one])).values()],
  };
}

function describesDeployment({ deployed, parts, settings }: Gathered): boolean {
  const isAccepted = ({ kind }: ConfDirective) => kind !== 'unknown' && kind !== 'wrong';
  return (
    deployed !== null ||
    parts.some(({ counts, groups }) => Object.keys(counts).length + groups.length > 0) ||
    settings.some(({ conf }) => conf.directives.some(isAccepted))
  );
}

/** If some texts describe a cluster and others rule it out, the last of them decides. */
function chooseMode(
  given: Gathered,
  assumed: Fact[],
): { readonly gathered: Gathered; readonly counts: TopologyCounts; readonly mode: Mode } {
  const ofFiles = given.deployed && { ...given.deployed, counts: { mode: given.deployed.mode } };
  const claims = [...(ofFiles ? [ofFiles] : []), ...given.parts];
  const last = claims.findLast(({ counts }) => counts.mode !== undefined);
  const fits = (one: { readonly counts: TopologyCounts }): boolean =>
    fitsMode(one.counts, last?.counts.mode);
  if (last !== undefined && !claims.every(fits))
    assumed.push(fact('assumeLastDeployment', { source: last.source }));
  const counts = mergeCounts(claims.filter(fits).map((one) => one.counts));
  const parts = given.parts.filter(fits);
  const nodes = given.nodes && withOwnMasters(given.nodes, rankLists(given.lists, given.nodes));
  const gathered = {
    ...given,
    deployed: ofFiles && fits(ofFiles) ? given.deployed : null,
    settings: given.settings.filter(({ source, kind }) =>
      given.parts.every((part) => fits(part) || part.source !== source || part.kind !== kind),
    ),
    parts,
    nodes,
  };
  if (counts.mode !== undefined) return { gathered, counts, mode: counts.mode };
  const hasGroups = parts.some(({ groups }) => groups.length > 0);
  const names = Object.keys(configOfAll(given.settings));
  const mode =
    !hasGroups && names.some((name) => name.startsWith('cluster-')) ? 'cluster' : 'replication';
  assumed.push(fact(mode === 'cluster' ? 'assumeCluster' : 'assumeNoFailover'));
  return { gathered, counts, mode };
}

/** A node list shows the real nodes, so it takes precedence over files. */
function planCluster({ deployed, nodes, settings }: Gathered, assumed: Fact[]): GroupPlan {
  const groups = nodes === null ? (deployed?.groups ?? shardsOfFiles(settings, assumed)) : [];
  if (configOfAll(settings)['cluster-node-timeout'] === undefined)
    assumed.push(fact('assumeDefault', { name: 'cluster-node-timeout', value: NODE_TIMEOUT_MS }));
  const listed = nodes?.filter(({ master }) => master === null).length ?? groups.length;
  const all = nodes?.length ?? groups.flatMap(membersOf).length;
  const isCounted = nodes === null && groups.length === 0;
  if (isCounted) assumed.push(fact('assumeClusterSize', { masters: CLUSTER_MASTERS, count: 1 }));
  const [masters, replicasPerMaster] = isCounted
    ? [CLUSTER_MASTERS, 1]
    : [listed, Number(listed < all)];
  const topology = { masters, replicasPerMaster, emptyNodes: 0, start: 'formed' } as const;
  return { topology, groups, sentinels: [] };
}

function listAssumptions(gathered: Gathered): readonly Fact[] {
  return [
    ...(differencesOfLists(gathered).some(isUndecided) ? [fact('assumeOneList')] : []),
    ...(gathered.lists.some((list) => list.replacesOther) ? [fact('assumeLatestList')] : []),
  ];
}

/** A quorum that one text had to assume no longer matters if a better text is used instead. */
function readersAssumptions({ deployed, parts, watched }: Gathered): readonly Fact[] {
  const ofTexts = parts.flatMap(({ source, kind, assumptions }) => {
    const isUsed = watched?.source === source && watched.kind === kind;
    return assumptions.filter(({ code }) => isUsed || code !== 'assumeQuorum');
  });
  return [...(deployed?.assumptions ?? []), ...ofTexts];
}

function chooseServer(gathered: Gathered, current: ServerName, assumed: Fact[]): ServerName {
  const { origin } = gathered;
  const name = origin === null ? current : proposedServer(origin, current);
  const server = SERVER_LABELS[name];
  if (origin === null || origin.isInferred) assumed.push(fact('assumeServer', { server }));
  else if (origin.insteadOf !== null)
    assumed.push(
      fact('assumeNearestServer', { given: origin.insteadOf, server }),
      ...standInAssumptions(origin.release),
    );
  const unknown = directivesOf(gathered).filter(
    ({ kind, isQuotable }) => kind === 'unknown' && isQuotable,
  );
  const names = [...unknown.map((one) => one.name), ...lackingDirectives(gathered, name)];
  if (names.length > 0) assumed.push(fact('assumeIgnored', { server, names: shortList(names) }));
  return name;
}

function directivesOf({ settings, watched }: Gathered): readonly ConfDirective[] {
  return [...settings, ...(watched === null ? [] : [watched])].flatMap(
    ({ conf }) => conf.directives,
  );
}

/** Returns the directives that only other servers accept. */
export function lackingDirectives(gathered: Gathered, server: ServerName): readonly string[] {
  return directivesOf(gathered).flatMap(({ name, servers }) =>
    servers?.includes(server) === false && storedName(name) === name ? [name] : [],
  );
}
