/**
 * The record of what a twin has in place of something that it cannot represent, or that its sources do
 * not show. An assumption that holds for an ordinary deployment, such as matching passwords, is not one.
 */
import { DEFAULT_SERVER } from '../../../model/protocol/servers/serverNames.ts';
import { LayoutMembers } from '../plan/LayoutMembers.ts';
import { planOf } from '../plan/planOf.ts';
import { withoutLostNodes } from '../plan/withoutLostNodes.ts';
import { hasUnknownMaster } from '../texts/answers/replication/hasUnknownMaster.ts';
import { isMinorityView } from '../texts/clusterNodes/minorityView.ts';
import { hasDamagedList, type Gathered } from '../texts/gather.ts';
import { remainingCauses, type NodeCause } from '../texts/reachability/nodeCauses.ts';
import { collectAddressFacts } from '../texts/reachability/AddressFacts.ts';
import { fact, type Fact } from '../texts/TextReading.ts';
import { addressText } from '../texts/topology/ReportedAddress.ts';
import { listNames, type Sources } from './Sources.ts';

export interface Substitution extends Fact {
  /**
   * `untestable`: any result would mislead, so nothing is simulated. `simulatedOnly`: the results
   * depend on it, and are not called tested. `named`: the results hold in spite of it.
   */
  readonly effect: 'untestable' | 'simulatedOnly' | 'named';
}

/** These assumptions decide the number of nodes or votes, so they are also reported as a warning. */
export const ASSUMED_COUNTS =
  'assumeClusterSize assumeClusterFiles assumeReplicas assumeSentinels assumeQuorum'.split(' ');

/** The codes of the assumptions and problems that are substitutions. */
const CODES: Readonly<Record<Substitution['effect'], readonly string[]>> = {
  untestable: ['assumePartialView', 'assumeNoAddress', 'assumeOneList'],
  simulatedOnly: [
    ...ASSUMED_COUNTS,
    // The twin has other nodes or roles.
    'assumeOmitted assumeNoOtherNodes assumeNoChain assumeReplicasAttached unknownChain unknownCount',
    'unknownClusterNodes unknownMaster unknownNodes unknownReplicas unknownRoles',
    // The twin has one of several readings of the files.
    'assumeOneCluster assumeOwnDirectories unknownCluster unknownMachine unknownOverride',
    // Every address leads to a node of the twin, and its clients always find the master.
    'assumeMachineAddress assumeMasterVariable assumeSameDockerHost serviceOfFirstMaster',
    'unknownAddresses unknownAnnounced unknownHost unknownMappedHost unknownNetworkPolicy',
    // The twin has other machines.
    'assumeUnknownMachines',
    // The twin has other settings or files.
    'assumeNamesake sharedVolume unknownConf unknownEffect unknownIncludedFile unknownProtectedMode',
    'unknownRenamed unknownScript unknownSharedConf unknownValues',
    // The twin is in another state.
    'assumeInSync assumeOtherMark assumeStopped',
  ].flatMap((row) => row.split(' ')),
  named: ['assumeForgotten', 'noSentinelShown'],
};

/** The causes that the twin can imitate by stopping the node. */
const LIKE_A_STOP: readonly NodeCause[] = ['stopped', 'frozen', 'machineDown'];

/** If nothing can be tested, only the reasons for that are returned. */
export function substitutionsAmong(facts: readonly Fact[]): readonly Substitution[] {
  const having = (effect: Substitution['effect']): readonly Substitution[] =>
    facts.filter(({ code }) => CODES[effect].includes(code)).map((one) => ({ ...one, effect }));
  const obstacles = having('untestable');
  return obstacles.length > 0 ? obstacles : [...having('simulatedOnly'), ...having('named')];
}

export function isSimulatedOnly(substitutions: readonly Substitution[]): boolean {
  return substitutions.some(({ effect }) => effect !== 'named');
}

/** Returns what the twin has to assume about the present state. */
export function stateAssumptions(
  gathered: Gathered,
  { servers }: Sources,
  isFromFiles: boolean,
): readonly Fact[] {
  const { parts, nodes } = gathered;
  const facts = collectAddressFacts(gathered);
  const causesOf = (address: string): readonly NodeCause[] =>
    remainingCauses(facts.get(address) ?? { address, role: 'unknown' });
  const plan = isFromFiles ? null : planOf(gathered, DEFAULT_SERVER);
  const layout = plan && withoutLostNodes(plan).layout;
  const down = [
    ...(layout ? new LayoutMembers(layout, parts).all : []),
    ...parts.flatMap(({ sentinels }) => sentinels),
  ].flatMap((one) => (one.isDown && addressText(one)) || []);
  const stopped = [...new Set(down)].filter((address) => causesOf(address).join() !== 'stopped');
  const isPartial =
    (!isFromFiles &&
      (parts.every(({ kind }) => kind === 'sentinelLog') || hasUnknownMaster(parts))) ||
    isMinorityView(nodes ?? []) ||
    hasDamagedList(gathered) ||
    stopped.some((address) => !causesOf(address).some((one) => LIKE_A_STOP.includes(one)));
  return [
    ...(isPartial ? [fact('assumePartialView')] : []),
    ...aboutNames('assumeStopped', stopped),
    ...(layout?.mode === 'replication' && servers.size === 0 ? [fact('noSentinelShown')] : []),
  ];
}

export function aboutNames(code: string, names: readonly string[]): readonly Fact[] {
  return names.length === 0 ? [] : [fact(code, { names: listNames(names), count: names.length })];
}
