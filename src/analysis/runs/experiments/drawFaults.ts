/** Turns the lines of a fault list into the timed inputs of one seed. */
import {
  createRandomStreams,
  nextBelow,
  nextUint32,
  randomStream,
} from '../../../model/base/random.ts';
import type { RecurringFailures } from '../../../model/formats/faults/randomFaults.ts';
import type { FaultLine } from '../../../model/formats/faults/readFaults.ts';
import type { ExperimentSettings } from '../../../model/formats/settings/readExperimentSettings.ts';
import { nodesBySite } from '../../../model/formats/setup/sites.ts';
import type { FaultRow } from '../../../model/protocol/faults/FaultRow.ts';
import { FAULT_ROWS } from '../../../model/protocol/faults/faults.table.ts';
import type { Period } from '../../../model/protocol/Measuring.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import type { NodeIndex, TimedInput, WorldInput } from '../../../model/protocol/WorldInput.ts';
import { mergePeriods } from './mergePeriods.ts';

export type WrittenInput = TimedInput & Pick<FaultLine, 'line'>;

/** A machine or a site. Its name selects its random stream, so it fails alike in every choice. */
interface FailingUnit {
  readonly name: string;
  /** The first node of each of its machines. */
  readonly machines: readonly NodeIndex[];
}

/** Returns a sampler of random durations in µs, from 0 to a maximum, in steps of 1 ms. */
export function durationSampler(seed: number, name: string): (mostUs: number) => number {
  const streams = createRandomStreams(seed);
  const stream = randomStream(streams, `question.${name}`);
  return (mostUs) => nextBelow(streams, stream, Math.floor(mostUs / 1_000) + 1) * 1_000;
}

/** The times of the inputs count from the beginning of the list. Each input has the line that it came from. */
export function drawFaults(
  { setup, durationUs = 0 }: ExperimentSettings,
  lines: readonly FaultLine[],
  seed: number,
): readonly WrittenInput[] {
  const draw = durationSampler(seed, 'faults');
  const listed = lines.flatMap(({ fromUs, toUs, inputs, line, anyNode }) => {
    const atUs = fromUs + (toUs > fromUs ? draw(toUs - fromUs) : 0);
    return inputs.map((input) => ({ atUs, input, line, anyNode }));
  });
  const all = [...listed, ...drawRecurring(setup, lines, durationUs, seed)];
  const inOrder = all.toSorted((a, b) => a.atUs - b.atUs);
  return withPickedNodes(setup, inOrder, seed);
}

/** The machines or the sites that a line of recurring failures applies to. */
export function listFailingUnits(setup: RunSetup, of: RecurringFailures['of']): FailingUnit[] {
  const { processes } = setup;
  const isFirstOfMachine = (node: NodeIndex): boolean =>
    processes.findIndex(({ host }) => host === processes[node]?.host) === node;
  if (of === 'sites')
    return nodesBySite(setup).map((nodes, site) => ({
      name: `site ${site + 1}`,
      machines: nodes.filter(isFirstOfMachine),
    }));
  return processes.flatMap(({ name }, node) =>
    isFirstOfMachine(node) ? { name: `machine of ${name}`, machines: [node] } : [],
  );
}

/** A machine stays off while it or its site has failed. The run itself ends the last failures. */
function drawRecurring(
  setup: RunSetup,
  lines: readonly FaultLine[],
  durationUs: number,
  seed: number,
): readonly WrittenInput[] {
  const streams = createRandomStreams(seed);
  const failures = lines.flatMap(({ recurring, fromUs, line }) =>
    (recurring ? listFailingUnits(setup, recurring.of) : []).flatMap(({ name, machines }) => {
      const stream = randomStream(streams, `question.failures of ${name}`);
      const nextShare = (): number => (nextUint32(streams, stream) + 0.5) / 2 ** 32;
      const periods = recurring ? drawPeriods(recurring, [fromUs, durationUs], nextShare) : [];
      return machines.flatMap((node) => periods.map((period) => ({ node, period, line })));
    }),
  );
  return [...Map.groupBy(failures, ({ node }) => node)].flatMap(([node, all]) =>
    mergePeriods(all.map(({ period }) => period)).flatMap(([fromUs, toUs]): WrittenInput[] => {
      const line = all.find(({ period }) => period[0] === fromUs)?.line ?? '';
      const cut = { atUs: fromUs, input: { type: 'host.powerCut', node }, line } as const;
      const repair = { atUs: toUs, input: { type: 'host.powerOn', node }, line } as const;
      return toUs < durationUs ? [cut, repair] : [cut];
    }),
  );
}

/** The times between a repair and the next failure are exponentially distributed, in steps of 1 ms. */
function drawPeriods(
  { everyUs, forUs }: RecurringFailures,
  [beginUs, endUs]: Period,
  nextShare: () => number,
): readonly Period[] {
  const nextUptimeUs = (): number => Math.ceil((-Math.log(nextShare()) * everyUs) / 1_000) * 1_000;
  const periods: Period[] = [];
  for (let atUs = beginUs + nextUptimeUs(); atUs < endUs; atUs += forUs + nextUptimeUs())
    periods.push([atUs, atUs + forUs]);
  return periods;
}

/** Replaces `any node` by a node that the earlier inputs have left running. */
function withPickedNodes(
  { processes }: RunSetup,
  inputs: readonly (WrittenInput & { readonly anyNode?: number | undefined })[],
  seed: number,
): readonly WrittenInput[] {
  const streams = createRandomStreams(seed);
  const stream = randomStream(streams, 'question.nodes');
  const stopped = new Set<NodeIndex>();
  const picks = new Map<number, NodeIndex>();
  const pick = (): NodeIndex => {
    const running = [...processes.keys()].filter((node) => !stopped.has(node));
    return running[nextBelow(streams, stream, running.length)] ?? 0;
  };
  return inputs.map(({ atUs, input: given, line, anyNode }) => {
    if (!('node' in given)) return { atUs, input: given, line };
    if (anyNode !== undefined && !picks.has(anyNode)) picks.set(anyNode, pick());
    const input = { ...given, node: picks.get(anyNode ?? -1) ?? given.node };
    const { leaves, isOfMachine, undoneBy } = rowOf(input) ?? {};
    const isAffected = (node: NodeIndex): boolean =>
      isOfMachine ? processes[node]?.host === processes[input.node]?.host : node === input.node;
    for (const node of processes.keys().filter(isAffected))
      if (leaves === 'up') stopped.delete(node);
      else if (leaves !== undefined || undoneBy === 'node.restart') stopped.add(node);
    return { atUs, input, line };
  });
}

function rowOf({ type }: WorldInput): FaultRow | undefined {
  const rows: Partial<Record<string, FaultRow>> = FAULT_ROWS;
  return rows[type];
}
