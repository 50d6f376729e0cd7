/**
 * `--cluster create`: assigns slots and replicas, configures every node, and joins them with MEET.
 *
 * Source: redis 7.0.15, redis-cli.c, clusterManagerCommandCreate.
 */
import { SLOT_COUNT } from '../../../model/base/slotCount.ts';
import { BUS_PORT_OFFSET } from '../../../model/protocol/busPort.ts';
import { waitForJoin } from './agreement.ts';
import { checkCluster } from './check.ts';
import {
  connectMember,
  expectCluster,
  expectEmpty,
  hangUp,
  loadCluster,
  loadMember,
} from './connectMember.ts';
import { createMember, placeOf, readAddress, type OperatorMember } from './OperatorMember.ts';
import { errorIn, print, type OperatorProgram } from './OperatorProgram.ts';
import {
  ask,
  confirm,
  expectFine,
  printNodeError,
  type OperatorSession,
} from './OperatorSession.ts';
import { showMembers } from './show.ts';
import { spreadReplicas } from './spreadReplicas.ts';

const MASTERS_MIN = 3;

export function* create(
  session: OperatorSession,
  addresses: readonly string[],
): OperatorProgram<boolean> {
  for (const address of addresses) {
    const member = yield* loadEmptyNode(session, address);
    if (member === null) return false;
    session.members.push(member);
  }
  const { members, options } = session;
  const masters = Math.floor(members.length / (options.replicas + 1));
  if (masters < MASTERS_MIN) return yield* refuseSoFew(session);
  yield* print(`>>> Performing hash slots allocation on ${members.length} nodes...\n`);
  yield* plan(session, masters);
  yield* spreadReplicas(members);
  yield* showMembers(session);
  if (!(yield* confirm(session, 'Can I set the above configuration?'))) return true;
  if (!(yield* flushNodeConfigs(session, true))) return false;
  yield* print('>>> Nodes configuration updated\n');
  return yield* join(session);
}

/**
 * Loads a cluster node, which must have no keys and know no other nodes. If it does not qualify,
 * prints the problem and returns null. Also used by `add-node`.
 *
 * @param errorText an extra message to print if the node is unreachable
 */
export function* loadEmptyNode(
  session: OperatorSession,
  address: string,
  errorText = '',
): OperatorProgram<OperatorMember | null> {
  const place = readAddress(address);
  if (place === null) {
    yield* print(`Invalid address format: ${address}\n`);
    return null;
  }
  const member = createMember(place.ip, place.port);
  if (!(yield* connectMember(session, member))) {
    yield* print(errorText);
    return null;
  }
  if (!(yield* expectCluster(member))) return null;
  const loaded = yield* loadMember(member);
  if (!Array.isArray(loaded)) {
    if (loaded !== null) yield* printNodeError(member, loaded);
    return null;
  }
  return (yield* expectEmpty(member)) ? member : null;
}

function* refuseSoFew({ members, options }: OperatorSession): OperatorProgram<false> {
  const { replicas } = options;
  yield* print(
    '*** ERROR: Invalid configuration for cluster creation.\n' +
      '*** Redis Cluster requires at least 3 master nodes.\n' +
      `*** This is not possible with ${members.length} nodes and ${replicas} replicas per node.\n` +
      `*** At least ${MASTERS_MIN * (replicas + 1)} nodes are required.\n`,
  );
  return false;
}

function* plan({ members, options }: OperatorSession, count: number): OperatorProgram<void> {
  const inTurn = takeInTurn(members);
  const masters = inTurn.slice(0, count);
  yield* assignSlots(masters);
  const [first, ...others] = inTurn.slice(count);
  // Rotate the list of remaining nodes by one, which makes it less likely that a replica is
  // assigned to a master on its own machine.
  const free = first === undefined ? [] : [...others, first];
  yield* assignReplicas(masters, free, options.replicas);
  if (free.length === 0) return;
  yield* print('Adding extra replicas...\n');
  yield* assignReplicas(masters, free, 1);
}

/** Interleaves the nodes, taking one from each machine in turn. */
function takeInTurn(members: readonly OperatorMember[]): OperatorMember[] {
  const machines = Map.groupBy(members, ({ ip }) => ip);
  const inTurn: OperatorMember[] = [];
  for (let round = 0; inTurn.length < members.length; round++)
    for (const those of machines.values()) inTurn.push(...those.slice(round, round + 1));
  return inTurn;
}

/** Divides the slots among the masters, rounding with 32-bit floats as redis-cli does. */
function* assignSlots(masters: readonly OperatorMember[]): OperatorProgram<void> {
  const each = Math.fround(SLOT_COUNT / masters.length);
  let first = 0;
  let cursor = 0;
  for (const [at, master] of masters.entries()) {
    const isLast = at === masters.length - 1;
    const last = isLast ? SLOT_COUNT - 1 : Math.round(Math.fround(Math.fround(cursor + each) - 1));
    yield* print(`Master[${at}] -> Slots ${first} - ${last}\n`);
    master.slots.fill(1, first, last + 1);
    master.slotCount = last - first + 1;
    master.isDirty = true;
    first = last + 1;
    cursor = Math.fround(cursor + each);
  }
}

/** Assigns replicas from `free` to the masters, preferring those on other machines. */
function* assignReplicas(
  masters: readonly OperatorMember[],
  free: OperatorMember[],
  each: number,
): OperatorProgram<void> {
  for (const master of masters) {
    for (let given = 0; given < each && free.length > 0; given++) {
      const elsewhere = free.findIndex(({ ip }) => ip !== master.ip);
      const [replica] = free.splice(Math.max(0, elsewhere), 1) as [OperatorMember];
      replica.follows = master.id;
      replica.isDirty = true;
      yield* print(`Adding replica ${placeOf(replica)} to ${placeOf(master)}\n`);
    }
  }
}

/**
 * Sends each node its configuration. A replica may not know its master yet, so it is configured
 * again after the nodes have met.
 *
 * @param isFirst true before the nodes have met
 */
function* flushNodeConfigs(
  { members }: OperatorSession,
  isFirst: boolean,
): OperatorProgram<boolean> {
  for (const member of members) {
    if (!member.isDirty) continue;
    const slots = [...member.slots.keys()].filter((slot) => member.slots[slot] === 1);
    const words =
      member.follows === null ? ['ADDSLOTS', ...slots.map(String)] : ['REPLICATE', member.follows];
    const answer = yield* ask(member, 'CLUSTER', ...words);
    const error = errorIn(answer);
    if (answer !== undefined && error === null) member.isDirty = false;
    else if (member.follows === null) {
      if (error !== null) yield* printNodeError(member, error);
      return false;
    } else if (!isFirst) member.isDirty = false;
  }
  return true;
}

function* join(session: OperatorSession): OperatorProgram<boolean> {
  const { members } = session;
  const [first, ...others] = members as [OperatorMember, ...OperatorMember[]];
  yield* print('>>> Assign a different config epoch to each node\n');
  for (const [at, member] of members.entries())
    yield* ask(member, 'cluster', 'set-config-epoch', String(at + 1));
  yield* print('>>> Sending CLUSTER MEET messages to join the cluster\n');
  for (const member of others) {
    const answer = yield* ask(member, 'cluster', 'meet', ...(yield* meetArguments(first)));
    if (answer === undefined) yield* print('Failed to send CLUSTER MEET command.\n');
    if (!(yield* expectFine(member, answer))) return false;
  }
  yield { do: 'sleep', ms: 1_000 };
  yield* waitForJoin(session);
  if (!(yield* flushNodeConfigs(session, false))) return false;
  for (const member of others) yield* hangUp(member);
  session.members = [];
  if (!(yield* loadCluster(session, first))) return false;
  yield* checkCluster(session);
  return true;
}

/** The arguments of CLUSTER MEET, which takes no host name. The bus port is included only if it is not the default. */
export function* meetArguments({
  ip: name,
  port,
  busPort,
}: OperatorMember): OperatorProgram<string[]> {
  const ip = (yield { do: 'resolve', name }) as string;
  return [ip, String(port), ...(busPort === port + BUS_PORT_OFFSET ? [] : [String(busPort)])];
}
