/**
 * A tiny world for testing seeking and rewinding: a few tickers with seeded delays that write a
 * trace.
 *
 * It is deterministic like the real engine and has everything that the host relies on: events in
 * the same microsecond, trace sequence numbers in the state, inputs as events, console replies, and
 * an assertion that can be made to fail.
 */
import { flattenState } from '../../src/model/base/flatState.ts';
import { assert } from '../../src/model/base/assert.ts';
import { EventWheel } from '../../src/model/base/EventWheel.ts';
import { createRandomStreams, nextBelow, randomStream } from '../../src/model/base/random.ts';
import { fail, ok } from '../../src/model/base/Result.ts';
import { copyState, hashState } from '../../src/model/base/stateCopy.ts';
import type { Engine, EngineWorld, HistorySink } from '../../src/simulator/engine/Engine.ts';
import { frameByteLength, frameViews, FrameHeader } from '../../src/model/protocol/Frame.ts';
import type { WorldInput } from '../../src/model/protocol/WorldInput.ts';
import { ENGINE_VERSION, type RunSetup } from '../../src/model/protocol/RunSetup.ts';
import { emptySummary } from './emptySummary.ts';
import { NO_WORKLOAD } from '../../src/model/protocol/RunSetup.ts';

const TICK = 1;
const INPUT = 2;

interface ToyWorld {
  nowUs: number;
  traceSeq: number;
  replySeq: number;
  wheel: EventWheel;
  random: ReturnType<typeof createRandomStreams>;
  ticks: number[];
  lastKind: number;
  lastTicker: number;
  /** The trace sink, which is shared by all copies of the world and is not part of its state. */
  trace: HistorySink;
}

function createToy(setup: RunSetup, sink: HistorySink): ToyWorld {
  const random = createRandomStreams(setup.seed);
  const world: ToyWorld = {
    nowUs: 0,
    traceSeq: 0,
    replySeq: 0,
    wheel: new EventWheel(),
    random,
    ticks: [0, 0, 0, 0],
    lastKind: 0,
    lastTicker: 0,
    trace: sink,
  };
  for (const ticker of world.ticks.keys()) world.wheel.push(1, TICK, ticker);
  return world;
}

function runToy(world: ToyWorld, untilUs: number, maxEvents: number): number {
  for (let handled = 0; handled < maxEvents; handled++) {
    if (!world.wheel.pop(untilUs)) {
      world.nowUs = Math.max(world.nowUs, untilUs);
      world.wheel.rest(world.nowUs);
      return handled;
    }
    world.nowUs = world.wheel.time;
    world.lastKind = world.wheel.kind;
    if (world.wheel.kind === TICK) tick(world, world.wheel.a);
    else takeInput(world, world.wheel.payload as WorldInput);
  }
  return maxEvents;
}

function tick(world: ToyWorld, ticker: number): void {
  world.lastTicker = ticker;
  const count = (world.ticks[ticker] ?? 0) + 1;
  world.ticks[ticker] = count;
  if (count % 10 === 0) emit(world, ticker, 'node.pfail');
  // The first two tickers always fire in the same microsecond.
  const wait =
    ticker < 2 ? 100 : 20 + nextBelow(world.random, randomStream(world.random, 'toy'), 400);
  world.wheel.push(world.nowUs + wait, TICK, ticker);
}

function takeInput(world: ToyWorld, input: WorldInput): void {
  if (input.type === 'console.command') {
    const reply = {
      console: 0,
      node: input.node,
      text: input.argv.join(' '),
      kind: 'reply',
    } as const;
    world.trace.replies.push({ seq: world.replySeq++, atUs: world.nowUs, reply });
    return;
  }
  assert(input.type !== 'host.powerCut', 'the toy engine does not support power failures');
  if (input.type === 'node.kill') world.ticks[input.node] = 1_000_000;
  emit(world, 0, 'fault.kill');
}

function emit(world: ToyWorld, node: number, kind: 'node.pfail' | 'fault.kill'): void {
  const seq = world.traceSeq++;
  if (world.trace.isOn)
    world.trace.events.push({ seq, atUs: world.nowUs, node, kind, cause: -1, facts: {} });
}

const toy = (world: EngineWorld): ToyWorld => world as ToyWorld;

export const toyEngine: Engine = {
  version: ENGINE_VERSION,
  createWorld: createToy,
  runEvents: (world, untilUs, maxEvents) => runToy(toy(world), untilUs, maxEvents),
  failureIn: () => null,
  giveInput(world, input) {
    if (input.type === 'node.resume') return fail({ code: 'notPaused', text: 'It is not paused.' });
    toy(world).wheel.push(world.nowUs, INPUT, 0, 0, 0, input);
    return ok(null);
  },
  copyWorld: (world) => copyState(toy(world)),
  flattenWorld: (world, copyArray) => flattenState(world, [], copyArray),
  packPast: () => undefined,
  limitRunningScripts: () => undefined,
  hashWorld: (world) => hashState(toy(world)),
  recordMessages() {
    throw new Error('the toy engine sends no messages');
  },
  observers: {
    wasStep: (world, by) =>
      toy(world).lastKind === TICK && toy(world).lastTicker === (by === 'tick' ? 3 : 2),
    nextArrivalUs(world) {
      let next = Infinity;
      toy(world).wheel.forEach((time, kind, ticker) => {
        if (kind === TICK && ticker === 2) next = Math.min(next, time);
      });
      return next;
    },
    fillFrame(world, _wants, clock, take) {
      const shape = {
        nodeCount: 4,
        packetCount: 0,
        flowCount: 0,
        hasBeliefs: false,
        hasSlots: false,
      };
      const { buffer, header } = frameViews(take(frameByteLength(shape)), shape);
      header[FrameHeader.nodeCount] = 4;
      header[FrameHeader.nowUs] = world.nowUs;
      header[FrameHeader.headUs] = clock.headUs;
      return buffer;
    },
    nodeCount: () => 6,
    onlyReads: () => false,
    terminalViews: () => [],
    terminalCommands: () => undefined,
    completeShellLine: () => ({ start: 0, words: [] }),
    listTerminalFiles: () => [],
    readTerminalFile: () => null,
    consoleStateOf: () => 'idle',
    clientSecond: (world) => ({
      second: Math.floor(world.nowUs / 1_000_000),
      ok: toy(world).ticks[0] ?? 0,
      errors: 0,
      redirects: 0,
      latencyP50Us: 0,
      latencyP99Us: 0,
    }),
    summarize: (world) => ({ ...emptySummary, nowUs: world.nowUs }),
    summarizeRecovery: () => ({ ...emptySummary, failovers: [], servedSinceUs: Infinity }),
    outcome: (world) => ({ masters: [[0, 1]], acked: toy(world).ticks[0] ?? 0, lost: 0 }),
    inspectNode: (_world, node, topic) => ({ topic, text: `node ${node}`, rows: [] }),
    settingsView: () => ({ settings: [], serverCommands: [], sentinelCommands: [] }),
    workloadData: () => ({ workload: NO_WORKLOAD, keys: [], hasMoreKeys: false }),
    builtSetup: () => null,
    builtDeployment: () => ({ ok: false, error: { kind: 'noMaster', node: '', directive: '' } }),
    listPlacements: () => null,
    processSetups: () => [],
    listKeys: () => null,
    reportSlot: () => {
      throw new Error('the toy engine has no slots');
    },
    keyColumns: () => [],
    slotDistribution: (_, { metric, from }) => ({ metric, from, slotsPerColumn: 1, columns: [] }),
    inspectSlot: () => ({ slot: 0, owner: 0, hashedPart: '' }),
    dryRunOutcome: () => ({ transfers: [], keys: 0, bytes: 0, answers: null, slots: [] }),
    availability: () => emptySummary.availability,
    marks: () => ({
      shard: 0,
      replicas: [],
      piles: [],
      followed: null,
      timeouts: [],
      meters: [],
      lookups: [],
    }),
    nodeData: () => [],
    catchUpView: () => ({ sources: [], syncs: [] }),
    gossipView: (_world, node) => ({ peers: [], node, facts: [] }),
    migrationView: () => null,
    durabilityView: () => null,
    momentScene: () => ({ names: [], machineOf: [], sentinels: [], successions: [] }),
    redactCommand: (_world, command) => command,
    firstKeyOf: () => undefined,
    typedKeys: () => [],
    typedWrites: () => [],
    sentinelViews: () => [],
    missingRenames: () => [],
    rejectedLogins: () => [],
    runningScripts: () => [],
    slotCountOf: () => 0,
    earlierWrites: () => ({ firstSerial: 1, lost: [], atRisk: [] }),
    countLostKeys: () => 0,
    lostKeyShare: () => null,
    mayDropOutages: () => false,
    busSent: () => ({ messages: 0, bytes: 0, isRunning: false, incarnation: 0 }),
    haveSameView: () => true,
    worstLagUs: () => 0,
    infoReplies: () => [],
    watchReads: () => () => {},
    countWrites: () => emptySummary.ledger,
    supervisorActivity: () => ({ isAtWork: false, actedAtUs: -1, advancedAtUs: -1 }),
    supervisorView: () => undefined,
    applicationSummary: () => undefined,
    programCoverage: () => undefined,
    versionSummary: () => undefined,
    serviceStatusOf: () => ({
      states: [],
      masters: [],
      unlinkedReplicas: [],
      follows: [],
      openSlots: [],
    }),
    longestAnswerMs: () => 0,
    initialOf: () => null,
    commandHelp: () => [{ name: 'GET', syntax: 'key', summary: 'Gets a value' }],
    readDirective: (name, value) => ({ name, value, kind: 'taken' }),
    refuseConfig: (name) => (name === 'no-such' ? 'there is no such directive' : null),
    remarkOnConfig: () => null,
    weigh: () => ({ bytes: 1_000, files: new Map() }),
  },
};
