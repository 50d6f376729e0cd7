/** Plans the steps that move slots, and that close the slots of an interrupted move. */
import { ATOMIC_FLAG, FINISH_FLAG, MOVE_SLOTS } from '../../../model/protocol/isOperatorLine.ts';
import type { OperationOf } from '../../../model/protocol/Operation.ts';
import { planSlotRepair } from '../../../model/protocol/planSlotRepair.ts';
import type { OpenSlot, SlotTransfer } from '../../../model/protocol/SlotMigration.ts';
import type { NodeIndex } from '../../../model/protocol/WorldInput.ts';
import { joinRanges } from '../../../model/protocol/slotRanges.ts';
import type { World } from '../kernel/World.ts';
import { isResponsive } from '../observers/reachability.ts';
import { atomicMigrations } from '../observers/atomicMigrations.ts';
import { markedSlots, openSlots } from '../observers/openSlots.ts';
import type { OperationLine, PlannedStep } from '../operator/OperationState.ts';
import { slotOwners } from '../topology/slotOwners.ts';
import { findEntry, idOf, listSlotOwners, requireClusterMaster } from './clusterNodes.ts';
import { clusterTool, comment, scriptOnly, send, sleep, step, waitForAgreement } from './lines.ts';
import { addressOf, listReplicas, OperationRefused, requireRunning } from './nodes.ts';
import { forEachText, quote, SYNC_US } from './shellText.ts';
import { atomicScript, keyByKeyScript, repairScript } from './slotScripts.ts';
import { KEEP_CHANGES } from './undo.ts';

/** redis-cli moves no slot while one is open or has no running owner. */
export function planPreparation(world: World): readonly PlannedStep[] {
  for (const owner of listSlotOwners(world)) requireRunning(world, owner);
  return [...planStaleMarks(world), ...(openSlots(world).length > 0 ? planFix(world) : [])];
}

/**
 * A Valkey replica keeps the mark of a slot that its master closed during the replica's full sync.
 * A replica rejects SETSLOT, but its master replicates SETSLOT STABLE.
 */
function planStaleMarks(world: World): readonly PlannedStep[] {
  const lines = listSlotOwners(world).flatMap((master) => {
    const own = markedSlots(world, master);
    const slots = new Set(listReplicas(world, master).flatMap((node) => markedSlots(world, node)));
    return [...slots]
      .filter((slot) => !own.includes(slot))
      .map((slot) => send(world, [master], ['CLUSTER', 'SETSLOT', slot, 'STABLE']));
  });
  return lines.length === 0 || isConsoleMovingSlots(world) ? [] : [step('fix', -1, ...lines)];
}

function isConsoleMovingSlots({ clients }: World): boolean {
  return clients.operators?.some(({ transfers }) => transfers.length > 0) === true;
}

function planFix(world: World): readonly PlannedStep[] {
  if (isConsoleMovingSlots(world)) return [];
  const owners = listSlotOwners(world);
  if (owners.length === 0 || !owners.every((owner) => isResponsive(world, owner))) return [];
  const entry = findEntry(world);
  const open = openSlots(world);
  // Keys that a node has loaded from an old file must not reach the clients.
  const closings = open.flatMap(({ slot, sides }) =>
    sides.flatMap(({ node, hasOldKeys }) =>
      hasOldKeys ? send(world, [node], ['CLUSTER', 'SETSLOT', slot, 'STABLE']) : [],
    ),
  );
  const scripts = open.flatMap((one) =>
    repairScript(world, one.slot, planRepair(one)?.steps ?? []),
  );
  const argv = [MOVE_SLOTS, FINISH_FLAG, addressOf(world, entry)];
  const finish = { text: scripts.join('\n'), actions: [{ do: 'run', node: entry, argv }] } as const;
  return [step('fix', -1, ...closings, finish, waitForAgreement(world, entry))];
}

function planRepair({ sides }: OpenSlot) {
  return planSlotRepair(sides.filter(({ hasOldKeys }) => !hasOldKeys));
}

/** Cleans up after the user has stopped a move. The last command may still be in flight. */
export function planStoppedMove(
  world: World,
  planned: readonly SlotTransfer[],
): readonly PlannedStep[] {
  const isPlanned = ({ first, last, target }: SlotTransfer): boolean =>
    planned.some((one) => one.first === first && one.last === last && one.target === target);
  const active = (atomicMigrations(world).atomicMigrations ?? []).flatMap(({ cancel, transfers }) =>
    cancel === null
      ? []
      : { line: send(world, [cancel.node], cancel.argv), isOwn: transfers.every(isPlanned) },
  );
  // Valkey's command cancels all migrations from a node.
  const cancels = active
    .filter(({ isOwn }) => isOwn)
    .map(({ line }) =>
      active.some((other) => !other.isOwn && other.line.text === line.text)
        ? comment('This migration continues, because cancelling it would also cancel another one.')
        : line,
    );
  if (cancels.length > 0) return [step('fix', -1, ...cancels)];
  return planFix(world).map(({ lines }) => step('fix', -1, sleep(0.2), ...lines));
}

export function rebalanceStep(
  world: World,
  entry: NodeIndex,
  subject: NodeIndex,
  flags: readonly string[],
): PlannedStep {
  const agreement = waitForAgreement(world, entry);
  const rebalance = clusterTool(
    world,
    entry,
    ['rebalance', addressOf(world, entry), ...flags],
    SYNC_US,
  );
  return step(
    'moveSlots',
    subject,
    agreement,
    checkDatabases(world),
    ...withRepairAdvice(world, entry, [rebalance, agreement]),
  );
}

/** Redis's redis-cli moves only database 0, and the source then deletes the slot's other keys. */
function checkDatabases(world: World): OperationLine {
  return scriptOnly(forEachText(world, listSlotOwners(world), (cli) => `check_databases ${cli}`));
}

/** A script leaves an open slot to its user, because the repair needs every master to reply. */
function withRepairAdvice(
  world: World,
  entry: NodeIndex,
  moves: readonly OperationLine[],
): readonly OperationLine[] {
  const advice = scriptOnly(`on_failure advise_repair ${quote(addressOf(world, entry))}`);
  return [advice, ...moves, KEEP_CHANGES];
}

export function planMove(
  world: World,
  operation: OperationOf<'moveSlots'>,
): readonly PlannedStep[] {
  const preparation = planPreparation(world);
  const target = requireClusterMaster(world, operation.master);
  const owned = slotOwners(world, -1).ranges;
  const sources = preparation.length > 0 ? withRepairedSlots(world, owned) : owned;
  const transfers = joinRanges(operation.ranges).flatMap(([from, to]) =>
    sources.flatMap(({ first, last, owner }) => {
      const part = { first: Math.max(first, from), last: Math.min(last, to) };
      return owner === target || part.first > part.last ? [] : [{ ...part, source: owner, target }];
    }),
  );
  if (transfers.length === 0) return preparation;
  if (transfers.some(({ source }) => source < 0)) throw new OperationRefused('unassigned', -1);
  const agreement = waitForAgreement(world, target);
  const moves = transfers.flatMap((transfer) => {
    // `reshard` takes a master's lowest slots, and a repair may change which those are.
    const isLowest =
      preparation.length === 0 &&
      owned.find(({ owner }) => owner === transfer.source)?.first === transfer.first;
    const isAtomic = operation.isAtomic === true;
    return [
      ...(isLowest && !isAtomic
        ? [checkDatabases(world), reshard(world, transfer)]
        : scriptedMove(world, transfer, isAtomic)),
      agreement,
    ];
  });
  const lines = [agreement, ...withRepairAdvice(world, target, moves)];
  return [...preparation, { ...step('moveSlots', target, ...lines), transfers }];
}

type OwnedRange = Readonly<Record<'first' | 'last' | 'owner', number>>;

/** Gives each open slot to the master that owns it after its repair. */
function withRepairedSlots(world: World, owned: readonly OwnedRange[]): readonly OwnedRange[] {
  return openSlots(world).reduce((ranges, open) => {
    const { slot } = open;
    return ranges.flatMap((range) => {
      const owner = planRepair(open)?.owner ?? range.owner;
      if (slot < range.first || slot > range.last || owner === range.owner) return range;
      const repaired = { first: slot, last: slot, owner };
      return [{ ...range, last: slot - 1 }, repaired, { ...range, first: slot + 1 }];
    });
  }, owned);
}

function reshard(world: World, { first, last, source, target }: SlotTransfer): OperationLine {
  const flags = `--cluster-from ${idOf(world, source)} --cluster-to ${idOf(world, target)} --cluster-slots ${last - first + 1} --cluster-yes`;
  return clusterTool(
    world,
    target,
    ['reshard', addressOf(world, target), ...flags.split(' ')],
    SYNC_US,
  );
}

function scriptedMove(
  world: World,
  transfer: SlotTransfer,
  isAtomic: boolean,
): readonly OperationLine[] {
  const { first, last, target } = transfer;
  const words = [addressOf(world, target), idOf(world, target), `${first}-${last}`];
  const argv = [MOVE_SLOTS, ...(isAtomic ? [ATOMIC_FLAG] : []), ...words];
  const [text, ...rest] = (isAtomic ? atomicScript : keyByKeyScript)(world, transfer);
  return [{ text, actions: [{ do: 'run', node: target, argv }] }, ...rest.map(scriptOnly)];
}
