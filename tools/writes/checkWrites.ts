/**
 * An independent check of the write ledger, which is the engine's record of lost and at-risk
 * writes. A test application writes to a random deployment during faults, migrations and failovers,
 * and keeps its own record of acknowledged writes. That record is compared with the nodes' data,
 * and the result is compared with what the library, the page and `slotscope try` report.
 */
import { measureRuns } from '../../src/analysis/experiments/measureRuns.ts';
import { must } from '../../src/base/assert.ts';
import { createRandomStreams, randomStream } from '../../src/base/random.ts';
import { observeWrites, writeObserver } from '../../src/engine/clients/writeObserver.ts';
import { engineApi } from '../../src/engine/engineApi.ts';
import { liveEngineApi } from '../../src/host/live/liveEngineApi.ts';
import { LiveWorld } from '../../src/host/live/LiveWorld.ts';
import { Run } from '../../src/host/Run.ts';
import type { LedgerSummary } from '../../src/protocol/Writes.ts';
import type { TimedInput } from '../../src/protocol/WorldInput.ts';
import { below, chance, pick, type RandomSource } from '../simulation/RandomSource.ts';
import { Application } from './Application.ts';
import { compareCells } from './compareCells.ts';
import { compareWithData, type Scene } from './compareWithData.ts';
import { drawDeployment, TIMEOUT_MS } from './drawDeployment.ts';
import { ExternalClients } from './ExternalClients.ts';
import { Operator } from './Operator.ts';
import type { ServerName } from '../../src/protocol/servers/serverNames.ts';
import { onServer } from '../simulation/onServer.ts';
import { supervised } from '../simulation/withSupervisor.ts';
import { withOwnServers, type Extras } from '../simulation/withVersions.ts';

export interface WritesResult {
  readonly seed: number;
  readonly disagreements: readonly string[];
  /**
   * The engine's counts of acknowledged, lost and at-risk writes while the faults were active
   * (`broken`), and after they were repaired.
   */
  readonly broken: LedgerSummary;
  readonly repaired: LedgerSummary;
}

const WARM_UP_MS = 4_000;
/** Time for all data in flight to arrive. */
const DRAIN_MS = 200;

/** @param log receives every input except the application's traffic */
export function checkWrites(
  seed: number,
  log?: (line: string) => void,
  server?: ServerName,
  { isSupervised, changesVersions = false }: Extras = {},
): WritesResult {
  const streams = createRandomStreams(seed);
  const random: RandomSource = { streams, stream: randomStream(streams, 'writes') };
  const plain = onServer(drawDeployment(random, seed), server);
  const watched = isSupervised ? supervised(random, plain.setup) : plain.setup;
  const setup = changesVersions ? withOwnServers(random, watched) : watched;
  const deployment = { ...plain, setup };
  const live = new LiveWorld(liveEngineApi, deployment.setup);
  live.nameWrites();
  const clients = new ExternalClients(live, deployment.password);
  const application = new Application(random, live, clients, changesVersions);
  const operator = new Operator(random, live, clients, deployment, changesVersions);
  const ledger = writeObserver.current;
  observeWrites({
    ...ledger,
    acked: (world, write, key) => {
      if (world === live.world) application.recordWorkloadWrite(write, key);
      ledger.acked(world, write, key);
    },
  });
  try {
    const scene = { live, clients, deployment, operator, writes: application.writes };
    return { seed, ...play(random, scene, application) };
  } finally {
    observeWrites(ledger);
    if (log !== undefined) logInputs(live, log);
  }
}

function play(
  random: RandomSource,
  scene: Scene,
  application: Application,
): Omit<WritesResult, 'seed'> {
  const { live, clients, operator } = scene;
  const disagreements: string[] = [];
  clients.wait(WARM_UP_MS);
  for (let round = 4 + below(random, 10); round > 0; round--) {
    for (let step = below(random, 12); step >= 0; step--) application.work();
    if (chance(random, 60)) operator.operate();
    if (chance(random, 60)) operator.injectFault();
    clients.wait(pick(random, [1, 50, 1_500, 4_000]));
    disagreements.push(...compareCells(live));
    if (!chance(random, 15)) continue;
    clients.wait(DRAIN_MS);
    disagreements.push(...compareWithData(scene, 'held'));
  }
  disagreements.push(...compareWithTry(scene), ...compareWithData(scene, 'held'));
  const broken = engineApi.observers.countWrites(live.world);
  disagreements.push(...compareWithPage(live));
  operator.repair();
  disagreements.push(...compareWithData(scene, 'readable'), ...compareWithPage(live));
  disagreements.push(...compareCells(live));
  return { disagreements, broken, repaired: engineApi.observers.countWrites(live.world) };
}

function inputsOf({ tape }: LiveWorld): readonly TimedInput[] {
  return [...must(tape.inputs, 'the run is short enough for all its inputs to be recorded')];
}

/**
 * Replays the run as a `slotscope try` experiment, advances the original simulation to the time at
 * which that experiment ended, and compares the write counts of the two.
 */
function compareWithTry({ live, clients }: Scene): readonly string[] {
  const plan = { setup: live.setup, before: [], faultUs: WARM_UP_MS * 1_000 };
  // Add a no-op input now. An experiment ends a certain time after its last input, so this ensures
  // that it does not end before the original simulation's current time.
  live.give({ type: 'console.interrupt', console: 0 });
  const scripts = [inputsOf(live)];
  const measured = measureRuns(engineApi, { ...plan, noticeUs: TIMEOUT_MS * 1_000, scripts });
  if (!measured.ok) return [`try: ${measured.error.text}`];
  const { endUs, lost, atRisk } = must(measured.value[0], 'a script has a result');
  clients.waitUntil(endUs);
  if (live.nowUs !== endUs) return [`try ended at ${endUs} µs, the library at ${live.nowUs}`];
  return compareCounts('try', live, { lost, atRisk });
}

function compareWithPage(live: LiveWorld): readonly string[] {
  live.finishMicrosecond();
  const { cursor } = new Run(engineApi, live.setup, inputsOf(live));
  while (!cursor.advance(live.nowUs, 1_000_000));
  return compareCounts('the page', live, engineApi.observers.summarize(cursor.world, []).ledger);
}

function compareCounts(
  name: string,
  live: LiveWorld,
  counts: Pick<LedgerSummary, 'lost' | 'atRisk'>,
): readonly string[] {
  return (['lost', 'atRisk'] as const).flatMap((status) => {
    const { count } = live.writesThatAre(status);
    return count === counts[status]
      ? []
      : [`${status}: ${name} has ${counts[status]}, the library ${count}`];
  });
}

function logInputs(live: LiveWorld, log: (line: string) => void): void {
  const { processes, config, network, workload, supervision } = live.setup;
  const machines = processes
    .map(({ name, host, server = '' }) => `${name}@${host}${server && `:${server}`}`)
    .join(' ');
  log(
    JSON.stringify({
      machines,
      config,
      latencyUs: network.latencyUs,
      clients: workload.clients,
      supervision,
    }),
  );
  const nodes = new Map<number, number>();
  for (const { atUs, input } of inputsOf(live)) {
    if (input.type === 'outside.open') nodes.set(input.conn, input.node);
    const text =
      input.type === 'outside.data'
        ? `${nodes.get(input.conn)}> ${input.bytes
            .replaceAll(/([*$]\d+)?\r\n/g, ' ')
            .replaceAll(/ +/g, ' ')
            .slice(0, 200)}`
        : JSON.stringify(input);
    if (input.type !== 'outside.open') log(`${(atUs / 1e6).toFixed(3)} s  ${text}`);
  }
}
