/**
 * Finds out what became of the writes that are known by their place (`placedWrites.ts`).
 *
 * A write is kept when every copy of its slot holds that place, lost when none does. What was kept is counted by
 * the second, for each history: a data set that vanishes later takes it along.
 */
import type { World } from '../kernel/World.ts';
import type { Holder } from './copies.ts';
import { extentHeld, noteLineage, type Extent } from './lineage.ts';
import { writeLossReason } from './lossReason.ts';
import { noteLoss } from './lossTally.ts';
import { tellLost, tellSecondLost } from './namedWrites.ts';
import { hasSomebodyRestarted, isEverybodyThere } from './nowhere.ts';
import type { KeptWrites, Place } from './placedWrites.ts';
import { copiesOf } from './slotGroups.ts';

/** Seconds of kept writes that can still be counted as lost. */
const KEPT_MAX = 10_000;
/** Writes are settled nearly in their order: the second of one is among the last so many. */
const KEPT_SEARCHED = 64;

/** How much of one history the copies of a slot hold. */
interface Copies {
  /** The master that has reigned the slot for the shortest time: it is the last one elected. */
  readonly owner: Holder | undefined;
  readonly isLoading: boolean;
  readonly extents: readonly Extent[];
}

/** Found in one look, by copies and history: most writes share both. */
type Look = Map<readonly number[], Map<string, Copies>>;

/** @returns whether there is anything left to watch */
export function settlePlaced(world: World, all: readonly Holder[]): boolean {
  for (const { server } of all) noteLineage(world, server);
  const { placed } = world.ledger;
  if (placed.open.length === 0) return false;
  const look: Look = new Map();
  placed.open = placed.open.filter(
    (place) => !settlePlace(world, all, place, copiesIn(world, all, look, place)),
  );
  return placed.open.length > 0;
}

function copiesIn(
  world: World,
  all: readonly Holder[],
  look: Look,
  { slot, history, reign }: Place,
): Copies {
  const group = copiesOf(world, all, slot, reign);
  let known = look.get(group);
  if (known === undefined) look.set(group, (known = new Map()));
  let copies = known.get(history);
  if (copies === undefined) known.set(history, (copies = measure(world, all, group, history)));
  return copies;
}

function measure(
  world: World,
  all: readonly Holder[],
  group: readonly number[],
  history: string,
): Copies {
  const copies = group.map((place) => all[place] as Holder);
  return {
    owner: ownerAmong(world, copies),
    isLoading: copies.some(({ server }) => server.isLoading),
    extents: copies.map(({ server }) => extentHeld(world, server, history)),
  };
}

function isWithin({ upTo, untilMs }: Extent, offset: number, atMs: number): boolean {
  return upTo > offset && atMs <= untilMs;
}

function settlePlace(
  world: World,
  all: readonly Holder[],
  place: Place,
  { owner, isLoading, extents }: Copies,
): boolean {
  if (owner === undefined && isNowhere(world, all, place)) {
    noteLoss(world, place.slot, 'emptyRestart', undefined, place.writes);
    tellLost(world, place, 'emptyRestart');
    return true;
  }
  if (owner === undefined || isLoading) return false;
  const holding = extents.filter((extent) => isWithin(extent, place.offset, place.atMs));
  const hasMoved = holding.length === 0 && wasHandedOver(world, all, place);
  if (holding.length === extents.length || hasMoved) {
    countKept(world, place);
    return true;
  }
  if (holding.length > 0) return false;
  const reason = writeLossReason(world, place, owner, false);
  noteLoss(world, place.slot, reason, owner, place.writes);
  tellLost(world, place, reason);
  return true;
}

/** The keys of its slot went to another master, while one that has its history still runs. */
function wasHandedOver(
  world: World,
  all: readonly Holder[],
  { slot, history, offset, atMs }: Place,
): boolean {
  return (
    world.ledger.placed.moved.has(slot) &&
    all.some(
      ({ server, isMaster }) =>
        isMaster && isWithin(extentHeld(world, server, history), offset, atMs),
    )
  );
}

/** Nobody serves its slot, and nobody has anything of its history. */
function isNowhere(world: World, all: readonly Holder[], { history, reign }: Place): boolean {
  return (
    isEverybodyThere(world) &&
    hasSomebodyRestarted(world, reign) &&
    all.every(({ server }) => extentHeld(world, server, history).upTo < 0)
  );
}

function ownerAmong(world: World, copies: readonly Holder[]): Holder | undefined {
  const reignOf = ({ server }: Holder): number =>
    world.ledger.reigns.current[server.process] as number;
  return copies
    .filter(({ isMaster }) => isMaster)
    .reduce<Holder | undefined>(
      (newest, each) => (newest === undefined || reignOf(each) > reignOf(newest) ? each : newest),
      undefined,
    );
}

/** A slot that leaves its shard later is judged with the others of that second. */
function countKept(world: World, place: Place): void {
  const { ledger } = world;
  const { kept } = ledger.placed;
  ledger.kept += place.writes;
  const known = keptBeside(kept, place);
  if (known !== undefined) {
    known.lastOffset = Math.max(known.lastOffset, place.offset);
    known.lastMs = Math.max(known.lastMs, place.atMs);
    known.writes += place.writes;
    return;
  }
  kept.push({ ...place, lastOffset: place.offset, lastMs: place.atMs });
  if (kept.length > KEPT_MAX) kept.shift();
}

/** Kept writes of the same second and history. */
function keptBeside(kept: readonly KeptWrites[], place: Place): KeptWrites | undefined {
  const second = Math.floor(place.atMs / 1000);
  for (let at = kept.length - 1; at >= Math.max(0, kept.length - KEPT_SEARCHED); at--) {
    const one = kept[at] as KeptWrites;
    if (one.history === place.history && Math.floor(one.atMs / 1000) === second) return one;
  }
  return undefined;
}

/** A process started, stopped or changed role: checks whether the kept writes are still there. */
export function auditPlaced(world: World, all: readonly Holder[]): void {
  const { ledger } = world;
  const { placed } = ledger;
  const look: Look = new Map();
  placed.kept = placed.kept.filter((kept) => {
    const { owner, extents } = copiesIn(world, all, look, kept);
    if (owner === undefined && isNowhere(world, all, kept)) {
      ledger.kept -= kept.writes;
      noteLoss(world, kept.slot, 'emptyRestart', undefined, kept.writes);
      tellSecondLost(world, kept, 'emptyRestart');
      return false;
    }
    if (owner === undefined || owner.server.isLoading) return true;
    const extent = extentHeld(world, owner.server, kept.history);
    if (isWithin(extent, kept.lastOffset, kept.lastMs) || wasHandedOver(world, all, kept))
      return true;
    // An old master that has just come back has the newest reign, and may yet copy from its successor.
    if (extents.some((one) => isWithin(one, kept.lastOffset, kept.lastMs))) {
      ledger.auditFoundDoubt = true;
      return true;
    }
    ledger.kept -= kept.writes;
    const reason = writeLossReason(world, kept, owner, false);
    tellSecondLost(world, kept, reason, extent);
    // A file that ends within the second holds some of them.
    if (isWithin(extent, kept.offset, kept.atMs)) ledger.unknown += kept.writes;
    else noteLoss(world, kept.slot, reason, owner, kept.writes);
    return false;
  });
}
