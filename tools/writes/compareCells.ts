/** Compares the cells of the last-writes chart with the library's `lost()` and `atRisk()`. */
import { engineApi } from '../../src/engine/engineApi.ts';
import type { LiveWorld } from '../../src/host/live/LiveWorld.ts';
import { liveEngineApi } from '../../src/host/live/liveEngineApi.ts';
import type { LastWrites, WriteCell } from '../../src/protocol/LastWrites.ts';

const UNSAFE = ['atRisk', 'lost'] as const;

export function compareCells(live: LiveWorld): readonly string[] {
  const all = [...live.ports().keys()].map((node) =>
    engineApi.observers.lastWrites(live.world, node),
  );
  const charts = [...new Map(all.map((chart) => [chart.shard, chart])).values()];
  const cells = charts.flatMap(({ rows }) => rows.flatMap((row) => [...row.shared, ...row.cells]));
  const problems = [...wrongCells(live, cells), ...wrongCounts(live, charts), ...unmarked(charts)];
  return problems.map((problem) => `cells at ${live.nowUs} µs: ${problem}`);
}

function* wrongCells(live: LiveWorld, cells: readonly WriteCell[]): Generator<string> {
  const unsafe = new Map(liveEngineApi.unsafeWrites(live.world).map((one) => [one.serial, one]));
  const named = UNSAFE.flatMap((status) => live.writesThatAre(status).named);
  for (const { serial, status, command } of cells) {
    const write = unsafe.get(serial);
    const listed = write === undefined ? 'safe' : write.reason === null ? 'atRisk' : 'lost';
    if (status !== listed) yield `${command} is drawn as ${status}, but is listed as ${listed}`;
    const name = named.find((one) => one.serial === serial)?.argv[0] ?? '';
    if (!command.startsWith(name)) yield `a write by ${name} is drawn as ${command}`;
  }
}

function* wrongCounts(live: LiveWorld, charts: readonly LastWrites[]): Generator<string> {
  const parts = charts.flatMap(({ rows, omitted }) => [...rows, omitted]);
  for (const status of UNSAFE) {
    const shown = parts.reduce((sum, part) => sum + part[status], 0);
    const { count } = live.writesThatAre(status);
    if (shown !== count) yield `${shown} writes are counted as ${status}, but ${count} are listed`;
  }
}

/** A row that counts unsafe writes must draw at least one of them. */
function* unmarked(charts: readonly LastWrites[]): Generator<string> {
  for (const { node, atRisk, lost, shared, cells } of charts.flatMap(({ rows }) => rows))
    if (atRisk + lost > 0 && [...shared, ...cells].every(({ status }) => status === 'safe'))
      yield `the row of node ${node} counts unsafe writes, but draws none`;
}
