/** Applies a remedy, simulates the next 30 seconds, and checks whether the symptom ended. */
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import { holdsData } from '../../../model/protocol/deployment.ts';
import {
  OBSERVATION_US,
  type AssumedWrites,
  type Symptom,
  type RemedyResult,
} from '../../../model/protocol/Diagnosis.ts';
import { nodesAtRisk } from '../../../model/protocol/servers/nodesAtRisk.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import type { NodeIndex } from '../../../model/protocol/WorldInput.ts';
import { isHarmful } from '../headline/predictions.ts';
import { isFullyServed } from '../outcome.ts';
import { effectOf, type MeasuredEffect } from './effectOf.ts';
import { stateKeyOf } from '../IdleSkipper.ts';
import { hasReplica } from '../measureImpact.ts';
import { measureBlockingMigration } from './largeMigrations.ts';
import { listCrowdedNodes } from './limitRemedies.ts';
import type { Proposal } from './Proposal.ts';
import { findRemovedSafeguard } from './removedSafeguard.ts';
import { configOf, detachedReplicas } from './DiagnosisScene.ts';
import type { Computation } from '../Sandbox.ts';
import { serviceOf } from '../serviceOf.ts';
import { countUnsafe } from '../trial/measureHarm.ts';
import type { Snapshot } from '../WhatIfRun.ts';
import { watchFuture, type Present, type Observation } from '../watchFuture.ts';
import { allInputsOf } from './allInputsOf.ts';
import { countStrandedWrites } from './countStrandedWrites.ts';

/** The fraction of lost writes that a remedy must recover to count as helping. */
const RECOVERED_FRACTION_MIN = 0.1;
/**
 * Grace period after a remedy, in which events that were already under way may still occur. After
 * this period, the run must be stable.
 */
const SETTLING_US = 10 * SECOND_US;

export interface DiagnosedIncident extends Present {
  /**
   * The symptom to fix. If it is null, a remedy counts as helpful whenever it leaves all slots
   * served.
   */
  readonly symptom: Symptom | null;
  /** Whether the what-if simulations may use an `IdleSkipper`. */
  readonly maySkip: boolean;
  readonly settings: ServerSettings;
  readonly hasRealClients: boolean;
  readonly assumedWrites: AssumedWrites | null;
}

type ServerSettings = ReadonlyMap<NodeIndex, ReadonlyMap<string, string>>;

/** A tested remedy, with the facts that only the search needs. */
export interface RemedyTrial {
  readonly result: RemedyResult;
  readonly measured: MeasuredEffect;
  /** Number of replicas that end up without a link to their running master. */
  readonly detached: number;
  /** Number of slots that are not served at the end. */
  readonly unserved: number;
  /** How long the remedy's MIGRATE blocked a master that was then replaced, in µs, or 0. */
  readonly blockingMigrationUs: number;
  /** A fingerprint of the final state. */
  readonly stateKey: string;
  readonly eventCount: number;
}

/** @param waited the trial of doing nothing, or null if this is that trial */
export function* tryRemedy(
  incident: DiagnosedIncident,
  proposal: Proposal,
  waited: RemedyTrial | null,
): Computation<RemedyTrial> {
  const { at, maySkip, assumedWrites } = incident;
  const { engine } = at;
  const { remedy, inputs, secondStep } = proposal;
  const steps = secondStep === undefined ? {} : { secondStep };
  const watched = yield* watchFuture(engine, incident, inputs, OBSERVATION_US, {
    maySkip,
    ...steps,
  });
  const { world, eventCount } = watched;
  const measured = measureFuture(incident, watched);
  const { abandonsWrites, earlier: _earlier, ...figures } = measured;
  const { newlyLost, newlyAtRisk, keysLost, addsMaster, recovered } = figures;
  const hasOutage = !isFullyServed(engine.observers.availability(at.world));
  const effect = effectOf(measured, waited?.measured ?? measured, hasOutage);
  const settledUs = at.nowUs + (secondStep?.afterUs ?? 0) + SETTLING_US;
  const isHarmless = addsMaster !== true && !abandonsWrites && !isHarmful(effect);
  const { unserved } = serviceOf(engine, world);
  // A supervisor's restart can turn off a limit too, but waiting is not blamed for that.
  const removedSafeguard =
    waited && findRemovedSafeguard(proposal, compareSettings(incident, watched));
  const relieved = listRelievedNodes(incident, proposal);
  const result = {
    ...figures,
    ...steps,
    ...(figures.refusal === '' && creditPartialRecovery(incident, unserved, waited)),
    ...(removedSafeguard && { removedSafeguard }),
    ...(assumedWrites && { assumedWrites }),
    ...(incident.hasRealClients && relieved.length > 0 && { mayRecur: true as const }),
    ...(isRollingOut(at, watched) && { hasUnfinishedRollout: true as const }),
    remedy,
    effect,
    helps:
      figures.servedAfterUs >= 0 &&
      figures.refusal === '' &&
      !failsByVersion(incident, proposal, watched) &&
      !staysCrowded(incident, relieved, watched) &&
      !staysRejected(incident, proposal, watched) &&
      isEnded(incident, watched, recovered, settledUs),
    keepsData: newlyLost + newlyAtRisk + keysLost === 0 && isHarmless,
  };
  const detached = detachedReplicas(engine.observers.serviceStatusOf(world)).length;
  const blockingMigrationUs = waited === null ? 0 : measureBlockingMigration(at, watched);
  const stateKey = stateKeyOf(engine, world);
  return { result, measured, detached, unserved, blockingMigrationUs, stateKey, eventCount };
}

function isRollingOut({ engine }: Snapshot, { world }: Observation): boolean {
  return engine.observers.supervisorView(world)?.rollouts.at(-1)?.state === 'running';
}

/** The directives of each running server. */
export function serverSettings({
  engine: { observers },
  world,
}: Pick<Snapshot, 'engine' | 'world'>): ServerSettings {
  const setups = observers.processSetups(world);
  const all = [...setups.keys()]
    .filter((node) => holdsData(setups[node]))
    .map((node) => [node, configOf(node, { observers, world })] as const);
  return new Map(all.filter(([, config]) => config.size > 0));
}

function compareSettings({ at, settings }: DiagnosedIncident, { world }: Observation) {
  return [...serverSettings({ engine: at.engine, world })].flatMap(([node, after]) => {
    const before = settings.get(node);
    return before === undefined ? [] : { before, after };
  });
}

function creditPartialRecovery(
  { measure }: DiagnosedIncident,
  unserved: number,
  waited: RemedyTrial | null,
): Pick<RemedyResult, 'partialRecovery'> {
  const unservedByWaiting = waited?.unserved ?? 0;
  const isPartial = unserved > 0 && unserved < Math.min(measure.unserved, unservedByWaiting);
  return isPartial ? { partialRecovery: { unserved, unservedByWaiting } } : {};
}

/** The nodes that the remedy changes, and whose connections or client buffers were at a limit. */
function listRelievedNodes(
  { summary }: DiagnosedIncident,
  proposal: Proposal,
): readonly NodeIndex[] {
  return listCrowdedNodes(summary).filter((node) =>
    allInputsOf(proposal).some(
      (input) => input.type === 'setting.set' || ('node' in input && input.node === node),
    ),
  );
}

/** Whether any of these nodes is still at its limit after the remedy. */
function staysCrowded(
  { at }: DiagnosedIncident,
  nodes: readonly NodeIndex[],
  { world }: Observation,
): boolean {
  if (nodes.length === 0) return false;
  const summary = at.engine.observers.summarize(world, []);
  return listCrowdedNodes(summary).some((node) => nodes.includes(node));
}

/** Whether a server still rejects a Sentinel after the remedy for that. */
function staysRejected(
  { at }: DiagnosedIncident,
  { remedy }: Proposal,
  { world }: Observation,
): boolean {
  return remedy.kind === 'alignPasswords' && at.engine.observers.rejectedLogins(world).length > 0;
}

function measureFuture(incident: DiagnosedIncident, watched: Observation): MeasuredEffect {
  const { at, measure } = incident;
  const { future, harm, refusal, world } = watched;
  const before = measure.writes;
  const isServed = future.servedAfterUs >= 0;
  const lostKeys = isServed ? at.engine.observers.countLostKeys(at.world, world) : 0;
  const stranded = countStrandedWrites(incident, watched);
  return {
    ...future,
    atRisk: future.atRisk + stranded,
    newlyAtRisk: future.newlyAtRisk + stranded,
    ...(bringsBackRival(at, watched) && { addsMaster: true }),
    abandonsWrites: replacesUnsafeMaster(watched),
    keysLost: lostKeys > future.newlyLost + future.atRisk ? lostKeys : 0,
    lost: harm.lost,
    earlier: at.engine.observers.earlierWrites(at.world, world),
    recovered: Math.max(0, countUnsafe(before) - countUnsafe(harm)),
    refusal,
  };
}

/** Whether an emptied replica was promoted, or a node is still at risk after a change of server. */
function failsByVersion(
  { at, summary }: DiagnosedIncident,
  { remedy }: Proposal,
  { world }: Observation,
): boolean {
  const { observers } = at.engine;
  const versions = observers.versionSummary(world);
  if (versions === undefined) return false;
  const before = summary.versions?.promotedEmpty ?? [];
  if (versions.promotedEmpty.some((node) => !before.includes(node))) return true;
  if (remedy.kind !== 'restartAs') return false;
  const { states } = observers.serviceStatusOf(world);
  const atRisk = nodesAtRisk(versions);
  return remedy.nodes.some((node) => states[node] === 'dead' || atRisk.includes(node));
}

/**
 * Whether a master was replaced while writes are at risk. Restoring the old master could have saved
 * those writes before, but would now discard them.
 */
function replacesUnsafeMaster({ future, events }: Observation): boolean {
  const isReplaced = events.some(({ kind }) => kind === 'role.master' || kind === 'slots.owned');
  return future.atRisk > 0 && isReplaced;
}

/** Whether a node that was not running ends up as a second master of its shard. */
function bringsBackRival(at: Snapshot, { world }: Observation): boolean {
  const { observers } = at.engine;
  const { states } = observers.serviceStatusOf(at.world);
  if (states.every((state) => state === 'up' || state === 'removed')) return false;
  const { hazards = [] } = observers.summarize(world, []);
  return hazards.some(
    ({ id, nodes }) => id === 'rivalMasters' && nodes.some((node) => states[node] !== 'up'),
  );
}

/**
 * Whether a replica was promoted next to a running master. That ends the replica's own problems, but
 * causes a split brain.
 */
function addsRivalMaster(at: Snapshot, { events, world }: Observation): boolean {
  const { observers } = at.engine;
  const { follows } = observers.serviceStatusOf(at.world);
  const { masters } = observers.serviceStatusOf(world);
  const { nodes } = observers.summarize(world, []);
  const isRival = (node: number, other: number): boolean =>
    other !== node &&
    (nodes[other]?.presentShard === nodes[node]?.presentShard || follows[node] === other);
  return events.some(
    ({ kind, node }) =>
      kind === 'role.master' && masters.includes(node) && masters.some((one) => isRival(node, one)),
  );
}

function isMonitored({ slots, sentinels }: RunSummary): boolean {
  return slots !== undefined || sentinels.length > 0;
}

function isEnded(
  { at, measure, symptom, summary }: DiagnosedIncident,
  watched: Observation,
  recovered: number,
  settledUs: number,
): boolean {
  const { observers } = at.engine;
  const service = observers.serviceStatusOf(watched.world);
  const { unlinkedReplicas, masters, openSlots, follows, states } = service;
  const isAbsent = (wanted: string): boolean =>
    watched.events.every(({ kind, atUs }) => kind !== wanted || atUs < settledUs);
  const isSplit = measure.unserved === 0 && addsRivalMaster(at, watched);
  switch (symptom?.kind) {
    case undefined:
      return true;
    case 'unserved':
      // Clients do not leave a master that answers them, unless Cluster or Sentinel replaces it.
      return measure.answer === '' || isMonitored(summary) || !addsRivalMaster(at, watched);
    case 'restless':
      return isAbsent('role.master');
    case 'flapping':
      return !isSplit && isAbsent('repl.lost') && !unlinkedReplicas.includes(symptom.node);
    case 'abandoned':
      // `masters` leaves out a Cluster master without slots.
      return states[symptom.node] === 'up' && follows[symptom.node] === -1;
    case 'divided': {
      const [master, ...others] = measure.rivalMasters.filter((node) => masters.includes(node));
      const views = observers.summarize(watched.world, []).sentinels;
      const isStale = (node: number): boolean =>
        node !== master && measure.rivalMasters.includes(node);
      return others.length === 0 && !views.some(({ address }) => isStale(address));
    }
    case 'open':
      return !openSlots.includes(symptom.amount);
    case 'orphaned':
      return hasReplica(service, symptom.node);
    case 'lost':
    case 'atRisk':
      return !isSplit && recovered > symptom.amount * RECOVERED_FRACTION_MIN;
    case 'unreplicated': {
      // A full sync may outlast the test. A remedy that saves the writes at risk has helped anyway.
      const hasSavedAll = recovered > 0 && recovered >= measure.writes.atRisk;
      return !isSplit && (unlinkedReplicas.length < symptom.amount || hasSavedAll);
    }
    // No remedy undoes a completed failover or changes an external client's behaviour.
    case 'replaced':
    case 'refused':
      return false;
  }
}
