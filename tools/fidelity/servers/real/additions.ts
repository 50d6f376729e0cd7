/**
 * Experiments whose new runs are added to a recording of Redis 7.0 in `test/fidelity/recorded`,
 * because the medians of its first 15 or 20 runs were too imprecise.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Phases, RecordedFile, RecordedRun } from '../../Recorded.ts';
import { until } from '../../restarts/RealDeployment.ts';
import { PacedWriter } from './clients.ts';
import { FAILED, OTHER_SLOTS, OWN_SLOTS, STARTED, WON } from './clusterRuns.ts';
import { startMaster } from './replicationRuns.ts';
import { sleepUpTo, type Testbed } from './Testbed.ts';

const MASTER = 0;
/** The second replica of the first master, in a cluster of three masters. */
const LAGGING = 6;

/** The steps of `runFailoverTrial` with a lagging replica. The nodes' views are not polled. */
async function recordSpread(bed: Testbed, nodeTimeoutMs: number): Promise<RecordedRun> {
  await bed.warmCluster({ replicas: 2, nodeTimeoutMs });
  // Redis 7.0 logs PFAIL only at this level.
  for (const node of bed.nodes.keys()) await bed.order(node, 'CONFIG SET loglevel debug');
  const affected = new PacedWriter(bed, { targets: OWN_SLOTS });
  const other = new PacedWriter(bed, { targets: OTHER_SLOTS });
  await sleep(200);
  const { ip, port } = bed.node(MASTER);
  const replica = bed.node(LAGGING).ip;
  await bed.drop([`-s ${ip} -d ${replica} -p tcp --sport ${port}`]);
  await sleep(800);
  const faultMs = bed.signal(MASTER, 'SIGKILL');
  const promoted = await bed.awaitLogged(WON, faultMs, { limitMs: nodeTimeoutMs * 3 + 15_000 });
  await sleep(700);
  const written = affected.acks.find(({ atMs }) => atMs >= faultMs + (promoted ?? Infinity));
  const phases = {
    ...loggedStages(bed, faultMs),
    write_ok: written === undefined ? null : written.atMs - faultMs,
    other_slots_gap: other.greatestGapMs(faultMs),
  };
  return { phases };
}

function loggedStages(bed: Testbed, faultMs: number): Phases {
  const winner = bed.nodes.filter(({ process }) => WON.test(process.output));
  const at = (index: number, line: RegExp, nodes = bed.nodes): number | null =>
    bed.logged(line, faultMs, nodes).at(index) ?? null;
  const between = (from: number | null, to: number | null): number | null =>
    from === null || to === null ? null : to - from;
  const suspected = new RegExp(`NODE ${bed.node(MASTER).id} possibly failing`);
  const granted = new RegExp(`auth granted to ${winner[0]?.id}`);
  const delayed = /Start of election delayed for (\d+)/;
  const failed = at(0, FAILED);
  const scheduled = at(0, delayed, winner);
  const started = at(0, STARTED, winner);
  const promoted = at(0, WON);
  const delay = delayed.exec(winner[0]?.process.output ?? '')?.[1];
  return {
    pfail_first: at(0, suspected),
    pfail_last_master: at(-1, suspected, bed.nodes.slice(0, 3)),
    fail_first: failed,
    fail_all: at(-1, /as failing \(quorum|FAIL message received/),
    state_fail_first: at(0, /state changed: fail/),
    election_sched: scheduled,
    election_delay: delay === undefined ? null : Number(delay),
    election_start: started,
    votes_n: bed.logged(granted, faultMs).length,
    vote_first: at(0, granted),
    vote_last: at(-1, granted),
    promoted,
    state_ok_first: at(0, /state changed: ok/),
    state_ok_all: at(-1, /state changed: ok/),
    d_fail_to_sched: between(failed, scheduled),
    d_start_to_won: between(started, promoted),
    elections: bed.logged(STARTED, faultMs).length,
    vote_denied: bed.logged(/auth denied/, faultMs).length,
  };
}

/** The steps of `runWipeTrial`. */
async function recordWipe(bed: Testbed, restartDelay: number): Promise<RecordedRun> {
  const master = await startMaster(bed, 2);
  const pairs = Array.from({ length: 10_000 }, (_, key) => `key:${key} ${'x'.repeat(20)}`);
  await bed.order(MASTER, `MSET ${pairs.join(' ')}`);
  for (const node of [1, 2]) await bed.node(node).process.start();
  for (const node of [1, 2]) await until('a replica did not sync', 100, () => bed.isLinked(node));
  await sleep(1_500);
  await sleepUpTo(1_000);
  const faultMs = Date.now();
  await master.process.kill();
  await sleep(restartDelay);
  await master.process.start();
  const emptied = (node: number): Promise<number | null> =>
    bed.awaitLogged(/Finished with success/, faultMs, { nodes: [bed.node(node)] });
  const first = await emptied(1);
  const second = await emptied(2);
  const phases = {
    replica1_empty_after_kill: first,
    replica2_empty_after_kill: second,
    empty_after_restart:
      first === null || second === null ? null : Math.max(first, second) - restartDelay,
  };
  return { restartDelay, phases };
}

type Addition = readonly [file: string, record: (bed: Testbed) => Promise<RecordedRun>];

export const ADDITIONS: readonly Addition[] = [
  ...[1_000, 2_000].map((ms): Addition => [
    `b_kill_spread_3m2r_nt${ms}`,
    (bed) => recordSpread(bed, ms),
  ]),
  ...[0, 300, 2_000].map((ms): Addition => ['k_wipe', (bed) => recordWipe(bed, ms)]),
];

/** Appends a run to a recording, and removes the summary statistics, which it would outdate. */
export function addRun(name: string, run: RecordedRun): void {
  const path = `test/fidelity/recorded/${name}.json`;
  const file = JSON.parse(readFileSync(path, 'utf8')) as RecordedFile;
  const head = JSON.stringify({ ...file, stats: undefined, runs: undefined }).slice(0, -1);
  const lines = [...file.runs, run].map((one) => JSON.stringify(one));
  writeFileSync(path, `${head},"runs":[\n${lines.join(',\n')}\n]}\n`);
}
