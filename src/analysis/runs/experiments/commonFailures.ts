/** The failures that the page Test offers for a deployment. It lists only those that can happen there. */
import { modeOf } from '../../../model/formats/settings/withTopology.ts';
import { nodesBySite } from '../../../model/formats/setup/sites.ts';
import { hasPods, supervisionOf } from '../../../model/formats/setup/supervisionOf.ts';
import { hasSlots } from '../../../model/protocol/deployment.ts';
import type { Restart } from '../../../model/protocol/RestartReport.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import type { GuessedPart } from '../../../model/protocol/supervisor/Supervision.ts';
import type { RunStart } from '../resilience/initialRoles.ts';
import { guessedIn } from '../resilience/restarts/guessedIn.ts';
import { needsHook, podOf } from '../resilience/restarts/listRestarts.ts';
import { castAround, impliedCast, weakestCast, type FailureCast } from './FailureCast.ts';
import { detectionMsOf } from './planRuns.ts';

export type FailureKind =
  | 'kill'
  | 'killForGood'
  | 'crash'
  | 'hang'
  | 'partition'
  | 'machinePartition'
  | 'slowLookups'
  | 'replica'
  | 'sentinel'
  | 'machine'
  | 'onlyMachine'
  | 'site'
  | 'restart'
  | 'deletePod'
  | 'forceDeletePod'
  | 'replaceContainer'
  | 'rollout'
  | 'together'
  | 'sentinelFirst'
  | 'stall'
  | 'blackout';

export interface CommonFailure {
  /** It is unique within a deployment, and links store it. `hang@2` hits node 2, and `hang` the implied master. */
  readonly id: string;
  readonly kind: FailureKind;
  /** The nodes that fail. The list is empty if the failure concerns the whole deployment. */
  readonly nodes: readonly number[];
  /** The duration in seconds, or the number of the site. */
  readonly amount: number;
  readonly faults: readonly string[];
  /** For the failure of a machine, a node that stays on that machine whatever a fix moves. */
  readonly anchor?: string;
  /** Whether the failure is tested without being asked for. */
  readonly isDefault: boolean;
  /** Whether the result depends on a script, a probe or a version that is not simulated exactly. */
  readonly isUncertain?: boolean;
}

/** The failures that restart nodes, as an operator does on purpose. */
export const RESTART_KINDS: readonly FailureKind[] = [
  'restart',
  'deletePod',
  'forceDeletePod',
  'replaceContainer',
  'rollout',
];

/** The failures that include a restart, with its kind in the resilience check. */
export const RESTARTS: Partial<Record<FailureKind, Restart['kind']>> = {
  crash: 'crash',
  blackout: 'crash',
  restart: 'deleteMaster',
  deletePod: 'deleteMaster',
  forceDeletePod: 'forceDelete',
  replaceContainer: 'deleteMaster',
  rollout: 'rollout',
};

/** These decide a node's role or data after a restart, so a simulation without them would show nothing. */
const DECISIVE_PARTS: readonly GuessedPart[] = ['operator', 'unsavedSettings', 'sharedFiles'];

const HANG_S = 5;
const LOOKUP_S = 5;
const STALL_S = 3;
const BLACKOUT_S = 5;
/** A partition lasts at least this long, and outlasts the failure detection timeout by half of it. */
const PARTITION_S = 30;

/** These failures do not depend on the node of the cast. */
const GENERAL_KINDS: readonly FailureKind[] = [
  'sentinel',
  'onlyMachine',
  'site',
  'rollout',
  'stall',
  'blackout',
];

/** The first failure is always that of a master. The list is empty if no master is running. */
export function listCommonFailures(run: RunStart): readonly CommonFailure[] {
  const cast = weakestCast(run);
  return cast === null ? [] : failuresOf(cast, impliedCast(run)?.node);
}

/** The failures that can hit one node, or the implied master. The first is the loss of that node. */
export function listFailuresOf(run: RunStart, node?: number): readonly CommonFailure[] {
  const implied = impliedCast(run);
  const cast = node === undefined ? implied : castAround(run, node);
  return cast === null ? [] : failuresOf(cast, implied?.node);
}

/** Returns the failure with an ID from a link, if it can happen in the deployment. */
export function findFailure(run: RunStart, id: string): CommonFailure | undefined {
  const [, node] = id.split('@');
  return listFailuresOf(run, node === undefined ? node : Number(node)).find((one) => one.id === id);
}

function failuresOf(cast: FailureCast, implied: number | undefined): readonly CommonFailure[] {
  const { setup, running, node } = cast;
  const all = [
    ...nodeFailures(cast),
    ...placeFailures(cast),
    ...lookupFailures(cast),
    ...furtherFailures(cast).map((one) => ({ ...one, isDefault: false })),
  ];
  return all.flatMap((one) => {
    const kind = RESTARTS[one.kind];
    const nodes = one.nodes.length > 0 ? one.nodes : running;
    const guessed = kind ? guessedIn(setup, { kind, nodes }) : [];
    const isUntestable =
      guessed.some((part) => DECISIVE_PARTS.includes(part)) ||
      (one.kind === 'blackout' && setup.processes.some((each) => each.guessed?.includes('boot')));
    const id = node === implied || GENERAL_KINDS.includes(one.kind) ? one.id : `${one.id}@${node}`;
    return isUntestable ? [] : [{ ...one, id, isUncertain: guessed.length > 0 }];
  });
}

function failure(
  kind: FailureKind,
  nodes: readonly number[],
  faults: readonly string[],
  amount = 0,
): CommonFailure {
  const id = kind === 'site' ? `site${amount}` : kind;
  return { id, kind, nodes, amount, faults, isDefault: true };
}

function nameOf({ setup }: FailureCast, node: number): string {
  return setup.processes[node]?.name ?? '';
}

function isRestarted({ setup }: FailureCast, node: number): boolean {
  return supervisionOf(setup, setup.processes[node]).restart !== 'never';
}

/** A supervisor would restart a process that is only killed. */
function killForGood(cast: FailureCast, node: number, atS = 0): readonly string[] {
  const actions = isRestarted(cast, node) ? ['kill', 'stop'] : ['kill'];
  return actions.map((action) => `${atS} ${action} ${nameOf(cast, node)}`);
}

function nodeFailures(cast: FailureCast): readonly CommonFailure[] {
  const { node: master, replicas, sentinel } = cast;
  const [replica] = replicas;
  const name = nameOf(cast, master);
  const isSupervised = isRestarted(cast, master);
  return [
    failure(isSupervised ? 'killForGood' : 'kill', [master], killForGood(cast, master)),
    ...(isSupervised ? [failure('crash', [master], [`0 kill ${name}`])] : []),
    failure('hang', [master], [`0 pause ${name}`, `${HANG_S} resume ${name}`], HANG_S),
    ...partitions(cast),
    ...(replica === undefined ? [] : [failure('replica', [replica], killForGood(cast, replica))]),
    ...(sentinel === undefined
      ? []
      : [failure('sentinel', [sentinel], killForGood(cast, sentinel))]),
  ];
}

/** The simulated network connects machines, so it cannot separate the nodes of one machine. */
function partitions(cast: FailureCast): readonly CommonFailure[] {
  const { setup, running, beside } = cast;
  if (beside.length === running.length) return [];
  const cutS = Math.max(PARTITION_S, Math.ceil(detectionMsOf(setup) / 1_000) + PARTITION_S / 2);
  const partition = failure('partition', beside, [], cutS);
  return [{ ...partition, ...isolationOf(setup, beside, cutS), anchor: anchorOf(cast) }];
}

function isolationOf(
  { processes }: RunSetup,
  nodes: readonly number[],
  cutS: number,
): Pick<CommonFailure, 'kind' | 'faults'> {
  const names = nodes.map((node) => processes[node]?.name).join();
  const faults = [`0 cut ${names} from all`, `${cutS} heal`];
  return { kind: nodes.length > 1 ? 'machinePartition' : 'partition', faults };
}

/** A fix moves replicas, Sentinels and the first masters, so the last master identifies the machine. */
function anchorOf(cast: FailureCast): string {
  return nameOf(cast, cast.beside.findLast((one) => cast.masters.includes(one)) ?? cast.node);
}

/** The same failure in a changed deployment, in which its machine may hold other nodes. */
export function relocateFailure(run: RunStart, original: CommonFailure): CommonFailure {
  const { setup } = run;
  const anchor = setup.processes.findIndex(({ name }) => name === original.anchor);
  const nodes = anchor < 0 ? undefined : castAround(run, anchor)?.beside;
  if (nodes === undefined) return original;
  const isPartition = original.kind === 'partition' || original.kind === 'machinePartition';
  return { ...original, nodes, ...(isPartition && isolationOf(setup, nodes, original.amount)) };
}

/** A Sentinel blocks while it resolves a name, and Docker removes the name of a container that has stopped. */
function lookupFailures(cast: FailureCast): readonly CommonFailure[] {
  const { setup, node: master, sentinel = -1 } = cast;
  if (setup.processes[sentinel]?.config?.['sentinel resolve-hostnames'] !== 'yes') return [];
  const slow = `0 NAME ${nameOf(cast, master)} SLOW ${LOOKUP_S * 1_000}`;
  const isDefault = supervisionOf(setup, setup.processes[master]).supervisor === 'docker';
  return [
    {
      ...failure('slowLookups', [master], [...killForGood(cast, master), slow], LOOKUP_S),
      isDefault,
    },
  ];
}

function sitesOf({ setup }: FailureCast): readonly number[] {
  return nodesBySite(setup).flatMap((nodes, site) => (nodes.length > 0 ? [site + 1] : []));
}

function placeFailures(cast: FailureCast): readonly CommonFailure[] {
  const { setup, running, beside } = cast;
  const kind = beside.length === running.length ? 'onlyMachine' : 'machine';
  const anchor = anchorOf(cast);
  const sites = sitesOf(cast);
  const isSpread = sites.length > 1;
  const inSite = (site: number): readonly number[] =>
    (nodesBySite(setup)[site - 1] ?? []).filter((one) => running.includes(one));
  return [
    { ...failure(kind, beside, [`0 power off ${anchor}`]), anchor },
    // An experiment treats a deployment in one site as one without sites.
    ...sites.map((site) => ({
      ...failure(
        'site',
        inSite(site),
        [isSpread ? `0 lose site ${site}` : '0 power off all'],
        site,
      ),
      isDefault: isSpread,
    })),
  ];
}

function furtherFailures(cast: FailureCast): readonly CommonFailure[] {
  const { setup, running, node: master, replicas, sentinel } = cast;
  const name = nameOf(cast, master);
  const { supervisor } = supervisionOf(setup, setup.processes[master]);
  const [site, otherSite] = sitesOf(cast);
  const withMaster = (kind: FailureKind, other: number | undefined, atS: number) => {
    if (other === undefined) return [];
    const faults = [...killForGood(cast, other), ...killForGood(cast, master, atS)];
    return [failure(kind, [other, master], faults, atS)];
  };
  const deletion = supervisor === 'docker' ? 'replaceContainer' : 'deletePod';
  const kills = podOf(setup, master).map((node) => `0 kill ${nameOf(cast, node)}`);
  const stall = [`0 cut site ${site} from site ${otherSite}`, `${STALL_S} heal`];
  const hasRollout = running.length > 1 && (hasSlots(setup) || modeOf(setup) === 'sentinel');
  return [
    failure('restart', [master], [`0 restart ${name}`]),
    ...(hasPods(supervisor) ? [failure(deletion, [master], [`0 delete pod ${name}`])] : []),
    ...(hasPods(supervisor) && needsHook(setup, master)
      ? [failure('forceDeletePod', [master], [...kills, `0 delete pod ${name}`])]
      : []),
    ...(hasRollout ? [failure('rollout', [], ['0 rolling restart'])] : []),
    ...withMaster('together', replicas[0], 0),
    ...withMaster('sentinelFirst', sentinel, HANG_S),
    ...(otherSite === undefined ? [] : [failure('stall', [], stall, STALL_S)]),
    failure('blackout', [], ['0 power off all', `${BLACKOUT_S} power on all`], BLACKOUT_S),
  ];
}
