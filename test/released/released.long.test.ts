import { inflateRawSync } from 'node:zlib';
import { beforeAll, describe, expect, test } from 'vitest';
import { formatInteger } from '../../src/model/base/formatQuantity.ts';
import { formatClock } from '../../src/model/base/formatTime.ts';
import { engineApi } from '../../src/simulator/engine/engineApi.ts';
import '../../src/simulator/lab/register.ts';
import { readPairLink } from '../../src/model/formats/runs/pairLink.ts';
import { ProcessState, readFrame } from '../../src/model/protocol/Frame.ts';
import type { RunOpened } from '../../src/model/protocol/messages.ts';
import { readFacts, roleOf } from '../../src/page/store/nodeFacts.ts';
import { HostBench } from '../support/hostBench.ts';
import { parseReplay } from '../../src/model/formats/replay/parseReplay.ts';
import { historyOf, outputsOf, resultsOf } from './history.ts';
import { KEPT_COMPARE, KEPT_FILES, KEPT_LABS, KEPT_RUNS, readKept } from './keptRuns.ts';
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

/** The state at which release 59d4e79bb, or the later release that made it, opens each link. */
const STATE_HASHES: Record<string, string> = {
  ...JSON.parse(readKept('59d4e79bb/stateHashes.json')),
  ...JSON.parse(readKept('ae07a300e/stateHashes.json')),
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

function historyIn(bench: HostBench): readonly string[] {
  bench.wait(1_000);
  const traces = bench.events('trace');
  const start = traces.findLastIndex(({ reset }) => reset);
  return historyOf(traces.slice(Math.max(0, start)).flatMap(({ events }) => events));
}

function newBench(): HostBench {
  const bench = new HostBench(engineApi);
  bench.returnsFrames = false;
  return bench;
}

describe.each(KEPT_RUNS)(
  'the shared run $name',
  ({ name, link, facts, history, changedCounts, changedHash }) => {
    let bench: HostBench;
    let opened: RunOpened;
    beforeAll(() => {
      bench = newBench();
      opened = bench.get('run.openLink', { link });
    });

    test('opens completely', () => {
      expect(bench.get('branch.list', null)[0]?.inputs).toEqual(inputsIn(link));
      // Releases before 21bfdf26 showed microseconds on a paused clock.
      const found = factsOf(bench, opened, /\.\d{6}$/.test(facts.clock) ? 1 : 1_000);
      // Earlier releases showed fewer rows of the ledger.
      expect(found).toMatchObject(facts);
      expect(found.nodes).toEqual(facts.nodes);
      expect(opened.shared?.dropped).toEqual([]);
    });

    test('keeps its state hash', () => {
      expect(bench.get('run.hash', null)).toBe(changedHash ?? STATE_HASHES[name]);
    });

    if (history === undefined) return;
    test('gives the recorded history', () => {
      const { shared, summary } = opened;

      expect([...historyIn(bench), ...resultsOf(summary)]).toEqual(history);
      expect(shared?.found).toEqual(shared?.expected && { ...shared.expected, ...changedCounts });
    });
  },
);

test.each(KEPT_LABS)('the lab $name gives the recorded history and output', (kept) => {
  const bench = newBench();

  const { shared } = bench.get('run.openLink', { link: kept.link });

  expect(shared?.dropped).toEqual([]);
  expect(bench.get('branch.list', null)[0]?.inputs).toHaveLength(inputsIn(kept.link).length);
  expect(historyIn(bench)).toEqual(kept.history);
  expect(outputsOf(bench.events('terminals').flat())).toEqual({
    ...kept.outputs,
    ...(kept.changedOutput && { 1: kept.outputs[1]?.replace(...kept.changedOutput) }),
  });
  expect(bench.get('run.hash', null)).toBe(kept.changedHash ?? STATE_HASHES[kept.name]);
});

test.each(['lost-reply', 'empty-restart'])("a test's replay file reaches its state: %s", (name) => {
  const text = readKept(`59d4e79bb/replays/${name}.json`);

  const { shared } = newBench().get('run.openFile', { text });

  expect(shared).toMatchObject({ dropped: [], isSameState: true });
  expect(JSON.stringify(shared)).toContain('INCRBY');
});

test.each([0, 1] as const)('side %i of a Compare link gives the recorded history', (side) => {
  const read = readPairLink(KEPT_COMPARE.link);
  if (!read.ok) throw new Error(read.error.text);
  const { link, history } = KEPT_COMPARE.runs[side];
  const alone = newBench().get('run.openLink', { link });
  const bench = newBench();

  const { setup } = bench.get('run.open', { ...read.value.pair[side], atUs: alone.nowUs });

  expect(setup).toEqual(alone.setup);
  expect(historyIn(bench)).toEqual(history);
});

test.each([
  ['mixedRedisVersions', 'redis-8.8'],
  ['mixedRedisAndValkey', 'valkey-9.1'],
])('the link %s opens in the middle of an upgrade to %s', (file, server) => {
  const link = KEPT_RUNS.find(({ name }) => name === `962a6d75/links/${file}`)?.link ?? '';

  const { summary, shared } = newBench().get('run.openLink', { link });

  expect(shared?.engineVersion).toBe(5);
  expect(new Set(summary.versions?.servers)).toEqual(new Set(['redis-7.0', server]));
});

test.each(KEPT_FILES)('traffic of a released version replays as it did: $name', (kept) => {
  const parsed = parseReplay(kept.text);

  const { setup } = new HostBench(engineApi).get('run.openLink', { link: kept.link });

  expect(parsed.ok && parsed.value.commands).toEqual(setup.workload.replay);
});
