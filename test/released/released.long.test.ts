import { inflateRawSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { formatInteger } from '../../src/charts/formatQuantity.ts';
import { formatClock } from '../../src/charts/time/formatTime.ts';
import { engineApi } from '../../src/engine/engineApi.ts';
import { ProcessState, readFrame } from '../../src/protocol/Frame.ts';
import type { RunOpened } from '../../src/protocol/messages.ts';
import { readFacts, roleOf } from '../../src/store/nodeFacts.ts';
import { HostBench } from '../support/hostBench.ts';
import { parseReplay } from '../../src/formats/replay/parseReplay.ts';
import { KEPT_FILES, KEPT_RUNS } from './keptRuns.ts';
import type { ShownFacts } from './shown.ts';

const ROLES = {
  removed: 'master',
  sentinel: 'Sentinel',
  master: 'master',
  replica: 'replica',
  wasMaster: 'was master',
  wasReplica: 'was replica',
};
const STATES: Readonly<Record<number, string>> = {
  [ProcessState.killed]: ', killed',
  [ProcessState.paused]: ', paused',
  [ProcessState.powerCut]: ', no power',
  [ProcessState.loading]: ', loading',
  [ProcessState.starting]: ', not started',
};

/** The values that the page would display for the opened run. */
function factsOf(
  bench: HostBench,
  { nowUs, setup, summary }: RunOpened,
  stepUs: number,
): ShownFacts {
  bench.wait(1_000);
  const buffer = bench.events('frame').at(-1)?.buffer ?? new ArrayBuffer(0);
  const { nodes } = readFrame(buffer);
  const members = summary.nodes.filter(({ membership }) => membership !== 'removed');
  const shown = members.map(({ name, index }) => {
    const facts = readFacts(nodes, index);
    return [name, `${ROLES[roleOf(facts)]}${STATES[facts.state] ?? ''}`] as const;
  });
  const { acked, lost, staleReads } = summary.ledger;
  const { clients, replay, application } = setup.workload;
  const ledger = {
    acknowledged: formatInteger(acked),
    lost: formatInteger(lost),
    'stale reads': formatInteger(staleReads),
  };
  return {
    clock: formatClock(nowUs, stepUs),
    seed: String(setup.seed),
    nodes: Object.fromEntries(shown),
    ledger: clients > 0 || replay !== null || application !== undefined ? ledger : {},
  };
}

/** The inputs of a link, decoded without any of the product's code. */
function inputsIn(link: string): readonly { atUs: number; input: unknown }[] {
  const data = Buffer.from(link.split('.')[2] ?? '', 'base64url');
  const { i } = JSON.parse(inflateRawSync(data).toString('latin1')) as { i: [number, unknown][] };
  let atUs = 0;
  return i.map(([waitUs, input]) => ({ atUs: (atUs += waitUs), input }));
}

describe('a run that was shared from a released page', () => {
  test.each(KEPT_RUNS)('opens completely: $name', ({ link, facts }) => {
    const bench = new HostBench(engineApi);
    bench.returnsFrames = false;

    const opened = bench.get('run.openLink', { link });

    expect(bench.get('branch.list', null)[0]?.inputs).toEqual(inputsIn(link));
    // Releases before 21bfdf26 showed microseconds on a paused clock.
    const found = factsOf(bench, opened, /\.\d{6}$/.test(facts.clock) ? 1 : 1_000);
    // Earlier releases showed fewer rows of the ledger.
    expect(found).toMatchObject(facts);
    expect(found.nodes).toEqual(facts.nodes);
    expect(opened.shared?.dropped).toEqual([]);
  });
});

test.each(KEPT_FILES)('traffic of a released version replays as it did: $name', (kept) => {
  const parsed = parseReplay(kept.text);

  const { setup } = new HostBench(engineApi).get('run.openLink', { link: kept.link });

  expect(parsed.ok && parsed.value.commands).toEqual(setup.workload.replay);
});
