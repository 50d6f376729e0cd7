/** Slot migrations, classic and atomic: under load, and with a master that dies halfway. */
import { SLOT_COUNT } from '../../../src/base/slotCount.ts';
import { SECOND_US as S } from '../../../src/base/timeUnits.ts';
import {
  clusterStateAt,
  directClient,
  keyOfSlot,
  ownerSeenBy,
  startMixedClients,
  stopMixedClients,
} from '../../../src/engine/index.ts';
import { profileNamed } from '../../../src/protocol/servers/profiles.ts';
import { addressOf, idOf, runOperator } from '../../simulation/runOperator.ts';
import type { Phases } from '../Recorded.ts';
import { advance, pollUntil, type Trial } from '../trialWorld.ts';
import { ask, eventsOf, kill, warmCluster, type ServerTrial } from './ServerTrial.ts';

export type MigrationKind = 'classic' | 'atomic';

const [SOURCE, TARGET, WITNESS] = [0, 1, 2];

function fill({ world }: Trial, slot: number, count: number): string[] {
  const { prepare, run } = directClient(world, SOURCE);
  const keys = Array.from({ length: count }, (_, number) => keyOfSlot(slot, number));
  for (const key of keys) run(prepare('SET', key, 'x'.repeat(100)));
  return keys;
}

function startAtomic(trial: Trial, { server }: ServerTrial, first: number, last: number): void {
  const target = idOf(trial.world, TARGET);
  if (profileNamed(server).rules.sourceStartsMigration)
    ask(trial, SOURCE, `CLUSTER MIGRATESLOTS SLOTSRANGE ${first} ${last} NODE ${target}`);
  else ask(trial, TARGET, `CLUSTER MIGRATION IMPORT ${first} ${last}`);
}

const SLOTS = 100;
const KEYS_PER_SLOT = 100;

/** 100 slots of 100 keys move while four clients use exactly those slots. */
export function runLoadedReshardTrial(run: ServerTrial, kind: MigrationKind): Phases {
  const trial = warmCluster(run);
  const { world } = trial;
  for (let slot = 0; slot < SLOTS; slot++) fill(trial, slot, KEYS_PER_SLOT);
  const owners = Array.from({ length: SLOT_COUNT }, (_, slot) => ownerSeenBy(world, SOURCE, slot));
  const load = { clients: 4, thinkUs: 3_000, slots: SLOTS, refresh: 'slot' } as const;
  startMixedClients(world, { ...load, keysPerSlot: KEYS_PER_SLOT, valueBytes: 100 }, owners);
  const fromUs = world.nowUs;
  if (kind === 'atomic') startAtomic(trial, run, 0, SLOTS - 1);
  else {
    const nodes = `--cluster-from ${idOf(world, SOURCE)} --cluster-to ${idOf(world, TARGET)}`;
    const line = `reshard ${addressOf(world, SOURCE)} ${nodes} --cluster-slots ${SLOTS} --cluster-yes`;
    runOperator(world, line, {
      console: 0,
      limitUs: 120 * S,
      advance: () => advance(world, 1_000),
    });
  }
  pollUntil(world, fromUs + 120 * S, () => ownerSeenBy(world, SOURCE, SLOTS - 1) === TARGET);
  const duration = Math.round((world.nowUs - fromUs) / 1000);
  advance(world, S / 2);
  const { errors, latenciesUs } = stopMixedClients(world);
  const count = (code: string): number => errors.get(code)?.length ?? 0;
  return {
    duration,
    ASK: count('ASK'),
    TRYAGAIN: count('TRYAGAIN'),
    is_without_ask: Number(count('ASK') + count('TRYAGAIN') === 0),
    lat_max: Math.ceil(latenciesUs.reduce((most, us) => Math.max(most, us), 0) / 1000),
  };
}

const SLOT = 100;
const KEYS = 200;

function moveHalf(trial: Trial, keys: readonly string[]): void {
  const { world } = trial;
  ask(trial, TARGET, `CLUSTER SETSLOT ${SLOT} IMPORTING ${idOf(world, SOURCE)}`);
  ask(trial, SOURCE, `CLUSTER SETSLOT ${SLOT} MIGRATING ${idOf(world, TARGET)}`);
  const to = addressOf(world, TARGET).replace(':', ' ');
  ask(trial, SOURCE, `MIGRATE ${to}  0 5000 KEYS ${keys.slice(0, KEYS / 2).join(' ')}`);
}

/** The source or the target is killed while one slot moves. All keys are read 3 s after the failover. */
export function runMigrationCrashTrial(
  run: ServerTrial,
  kind: MigrationKind,
  victim: 'source' | 'target',
): Phases {
  // The snapshot of an atomic migration is slowed, so that the crash interrupts it.
  const config = kind === 'atomic' ? { 'rdb-key-save-delay': '5000' } : {};
  const trial = warmCluster({ ...run, nodeTimeoutMs: 1_000, config });
  const { world } = trial;
  const keys = fill(trial, SLOT, KEYS);
  advance(world, S / 2);
  if (kind === 'classic') moveHalf(trial, keys);
  else startAtomic(trial, run, SLOT, SLOT);
  advance(world, 300_000);
  kill(world, victim === 'source' ? SOURCE : TARGET);
  pollUntil(world, world.nowUs + 20 * S, () => eventsOf(trial, 'failover.won').length > 0);
  advance(world, 3 * S);
  const states = world.servers.map((_, node) => clusterStateAt(world, node));
  const replies = keys.map((key) => ask(trial, WITNESS, `GET ${key}`));
  return {
    keys_read: replies.filter((text) => text.includes('xxx')).length,
    keys_nil: replies.filter((text) => text.includes('(nil)')).length,
    nodes_down: states.filter((state) => state === 'fail').length,
  };
}
