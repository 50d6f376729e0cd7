/**
 * Measures the clients' harm at a moment: a write for each group of slots is tried in a copy, and every acknowledged
 * one looked for.
 */
import { hasSlots, holdsData } from '../../protocol/deployment.ts';
import { SLOT_COUNT } from '../../base/slotCount.ts';
import { NO_WORKLOAD, type RunSetup } from '../../protocol/RunSetup.ts';
import type { Symptom, SymptomKind } from '../../protocol/Diagnosis.ts';
import type { NodeIndex, WorldInput } from '../../protocol/WorldInput.ts';
import type { Standing } from '../../engine/index.ts';
import type { Engine, EngineWorld } from '../../engine/Engine.ts';
import { userActionsIn } from './userActions.ts';
import { advance, Listener, type Steps, type Snapshot, type WhatIfRun } from './WhatIfRun.ts';
import { instabilityIn, type Instability } from './instability.ts';
import type { LedgerSummary } from '../../protocol/Summary.ts';

export interface Impact extends Instability {
  /** Slots. */
  readonly unserved: number;
  /** First word that most of them are answered; empty = nothing. */
  readonly answer: string;
  readonly writes: LedgerSummary;
  readonly replaced: readonly NodeIndex[];
  readonly uncopied: readonly NodeIndex[];
  readonly orphaned: readonly NodeIndex[];
  readonly openSlots: readonly number[];
}

/** Longer than a client waits for a redirection and an answer. */
const PATIENCE_US = 2_500_000;
const LOOK_US = 20_000;
/** The first of consoles of their own, so that nobody else's answers are taken for theirs. */
export const FIRST_CONSOLE = 1_000;
/** Fewer are lost by any failover: replication is asynchronous. */
const USUAL_LOSSES = 15;

export function* measureImpact(engine: Engine, run: WhatIfRun, at: Snapshot): Steps<Impact> {
  const { unserved, answer } = yield* probeService(engine, at.world);
  const standing = engine.look.standingOf(at.world);
  const { masters, uncopied, follows, openSlots } = standing;
  const orphaned = orphanedMasters(run.setup, standing);
  const former = run.since && engine.look.standingOf(run.since.world).masters;
  const replaced = replacedMasters(run, masters).filter((node) => former?.includes(node) ?? true);
  const unrest = instabilityIn(at.upheavals, at.world.nowUs, run.setup, follows);
  return {
    unserved,
    answer,
    writes: engine.look.countWrites(at.world),
    replaced,
    uncopied,
    orphaned,
    openSlots,
    ...unrest,
  };
}

export interface Service {
  readonly unserved: number;
  readonly answer: string;
}

interface Asked {
  readonly fate: number;
  word: string | null;
}

export function* probeService(engine: Engine, world: EngineWorld): Steps<Service> {
  const listener = new Listener();
  const copy = engine.copyWorld(world, listener.sink);
  const fates = engine.look.slotFates(copy);
  engine.giveInput(copy, { type: 'workload.set', workload: NO_WORKLOAD });
  const asked: Asked[] = [];
  for (const [fate, { key, entries }] of fates.entries())
    for (const node of entries) {
      engine.giveInput(copy, write(FIRST_CONSOLE + asked.length, node, key));
      asked.push({ fate, word: null });
    }
  const endUs = copy.nowUs + PATIENCE_US;
  while (copy.nowUs < endUs && asked.some(({ word }) => word === null)) {
    yield* advance(engine, copy, Math.min(endUs, copy.nowUs + LOOK_US));
    for (const reply of listener.take()) {
      const one = asked[reply.console - FIRST_CONSOLE];
      if (one === undefined || reply.kind === 'redirect') continue;
      one.word =
        reply.kind === 'reply' ? 'OK' : reply.kind === 'error' ? firstWord(reply.text) : '';
    }
  }
  return judgeAnswers(
    fates.map(({ slots }) => slots),
    asked,
  );
}

function write(console: number, node: NodeIndex, key: string): WorldInput {
  return { type: 'console.command', console, node, argv: ['SET', key, 'x'], follow: true };
}

/** `(error) CLUSTERDOWN The cluster is down` → `CLUSTERDOWN`; who could not connect was answered nothing. */
export function firstWord(text: string): string {
  return text.replace('(error) ', '').split(' ', 1)[0] ?? '';
}

function judgeAnswers(fates: readonly (readonly number[])[], asked: readonly Asked[]): Service {
  const refused = new Map<string, number>();
  let unserved = fates.length === 0 ? SLOT_COUNT : 0;
  for (const [fate, slots] of fates.entries()) {
    const own = asked.filter((one) => one.fate === fate);
    if (own.some(({ word }) => word === 'OK')) continue;
    const word = own.find((one) => one.word !== null)?.word ?? '';
    refused.set(word, (refused.get(word) ?? 0) + slots.length);
    unserved += slots.length;
  }
  const [answer = ''] = [...refused].toSorted((a, b) => b[1] - a[1])[0] ?? [];
  return { unserved, answer };
}

/** Ends a process, or takes it from its master's place because somebody said so. */
const TAKES_OFFICE =
  /^(?:cluster failover|failover|replicaof|slaveof|cluster replicate|sentinel failover|cluster reset)/i;

/** Masters of the start that lost their place although they never ended and nobody told them to give it up. */
function replacedMasters(
  { setup, inputs }: WhatIfRun,
  masters: readonly NodeIndex[],
): readonly NodeIndex[] {
  const ended = new Set<NodeIndex>();
  for (const { deed: input } of userActionsIn(inputs)) {
    if (input.type === 'node.kill' || input.type === 'host.powerCut') ended.add(input.node);
    if (input.type === 'console.command' && TAKES_OFFICE.test(input.argv.join(' '))) return [];
  }
  const { processes } = setup;
  return processes.flatMap((process, node) => {
    if (!holdsData(process) || startsAsReplica(setup, node) || masters.includes(node)) return [];
    const hasSuccessor = masters.some(
      (other) => processes[other]?.shard === process.shard && startsAsReplica(setup, other),
    );
    return hasSuccessor && !ended.has(node) ? [node] : [];
  });
}

function replicasOf({ follows, states }: Standing, master: NodeIndex): number {
  return follows.filter((one, node) => one === master && states[node] === 'up').length;
}

export function hasReplica(standing: Standing, master: NodeIndex): boolean {
  return replicasOf(standing, master) > 0;
}

/** In a Cluster replicas move by themselves, but only to a master that has had one. */
function orphanedMasters(setup: RunSetup, standing: Standing): readonly NodeIndex[] {
  const { masters } = standing;
  if (!hasSlots(setup) || masters.every((node) => replicasOf(standing, node) < 2)) return [];
  const shardOf = (node: NodeIndex): number | undefined => setup.processes[node]?.shard;
  const copied = new Set(
    [...setup.processes.keys()].filter((node) => startsAsReplica(setup, node)).map(shardOf),
  );
  return masters.filter((node) => copied.has(shardOf(node)) && !hasReplica(standing, node));
}

export function startsAsReplica({ processes }: RunSetup, node: NodeIndex): boolean {
  const { config, files } = processes[node] ?? {};
  const conf = files?.nodesConf;
  if (config?.['replicaof'] !== undefined) return true;
  return typeof conf === 'object' && conf.replicaOf !== undefined;
}

/** How much of a harm there is. */
export function amountOf(measure: Impact, { kind, node, amount }: Symptom): number {
  switch (kind) {
    case 'unserved':
      return measure.unserved;
    case 'lost':
    case 'atRisk':
      return measure.writes.lost + measure.writes.atRisk;
    case 'replaced':
      return measure.replaced.includes(node) ? 1 : 0;
    case 'uncopied':
      return measure.uncopied.length;
    case 'orphaned':
      return measure.orphaned.includes(node) ? 1 : 0;
    case 'open':
      return measure.openSlots.includes(amount) ? 1 : 0;
    case 'restless':
    case 'flapping':
    case 'abandoned':
      return measure[kind]?.times ?? 0;
    // What a program does is not in a copy.
    case 'refused':
      return 0;
  }
}

/** The worst first, and what can still be mended before what is over. */
export function symptomsIn(measure: Impact): readonly Symptom[] {
  const { unserved, writes, replaced, uncopied, answer } = measure;
  const harm = (kind: SymptomKind, amount: number, node: NodeIndex = -1): Symptom => ({
    kind,
    amount,
    answer: kind === 'unserved' ? answer : '',
    node,
  });
  const isUnusual = (count: number): boolean => count > USUAL_LOSSES || count * 2 > writes.acked;
  return [
    ...(unserved > 0 ? [harm('unserved', unserved)] : []),
    ...(['restless', 'flapping', 'abandoned'] as const).flatMap((kind) => {
      const found = measure[kind];
      return found === null ? [] : [harm(kind, found.times, found.node)];
    }),
    ...measure.openSlots.map((slot) => harm('open', slot)),
    ...(uncopied.length > 0 ? [harm('uncopied', uncopied.length, uncopied[0])] : []),
    ...(['lost', 'atRisk'] as const).flatMap((kind) =>
      isUnusual(writes[kind]) ? [harm(kind, writes[kind])] : [],
    ),
    ...replaced.map((node) => harm('replaced', 1, node)),
    ...measure.orphaned.map((node) => harm('orphaned', 1, node)),
  ];
}
