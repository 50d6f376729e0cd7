/** Checks that each side of a random pair, opened from its link, equals the same run opened alone. */
import { deepStrictEqual as assertEqual } from 'node:assert';
import type { SideIndex } from '../../../src/analysis/runs/compare/both.ts';
import { settingLine, settingOf } from '../../../src/analysis/runs/compare/differences.ts';
import { withFaults } from '../../../src/analysis/runs/compare/pairFaults.ts';
import { suggestedSettings } from '../../../src/analysis/runs/compare/suggestedSettings.ts';
import { defaultCases } from '../../../src/analysis/runs/experiments/defaultCases.ts';
import { outcomeOf } from '../../../src/analysis/runs/outcome.ts';
import { lengthUs } from '../../../src/model/protocol/failover/outages.ts';
import { createRandomStreams, randomStream } from '../../../src/model/base/random.ts';
import { groupDigits } from '../../../src/model/base/groupDigits.ts';
import { engineApi } from '../../../src/simulator/engine/engineApi.ts';
import { reading, unwrapOrThrow } from '../../../src/model/formats/InputError.ts';
import { readPairLink, writePairLink } from '../../../src/model/formats/runs/pairLink.ts';
import { MODES } from '../../../src/model/protocol/deployment.ts';
import type { Both, PairedRun, RunPair } from '../../../src/model/protocol/RunPair.ts';
import { SERVER_NAMES } from '../../../src/model/protocol/servers/serverNames.ts';
import { applyTrace } from '../../../src/page/store/trace.ts';
import { english as phases } from '../../../src/page/views/timeline/phases/english.ts';
import { english as compare } from '../../../src/page/views/whatIf/compare/english.ts';
import { outcomeRows } from '../../../src/page/views/whatIf/compare/outcomeRows.ts';
import type { ComparedSide } from '../../../src/page/views/whatIf/compare/readSide.ts';
import { english as failover } from '../../../src/page/views/timeline/failover/english.ts';
import { formatLength, phaseRows } from '../../../src/page/views/timeline/failover/phaseRows.ts';
import { episodeOf, readTimeline } from '../../../src/page/views/timeline/readTimeline.ts';
import { AUTOMATIC } from '../../../src/page/views/timeline/camera.ts';
import { nodeEnglish } from '../../../src/text/sentences/nodeEnglish.ts';
import { below, chance, pick, type RandomSource } from '../../../tools/simulation/RandomSource.ts';
import { HostBench } from '../hostBench.ts';
import { pairOf, runOf, sidesOf } from './pairBench.ts';
import { workspace } from '../workspace.ts';
import { newVisitId } from '../../../src/page/store/visits.ts';

const t = nodeEnglish({ phases, compare, failover });

/** @throws AssertionError */
export async function checkPair(seed: number): Promise<Both<ComparedSide>> {
  const streams = createRandomStreams(seed);
  const random = { streams, stream: randomStream(streams, 'pair') };
  const [pair, offsetUs] = [drawPair(random, seed), below(random, 3_000_000)];
  const linked = unwrapOrThrow(readPairLink(writePairLink({ pair, offsetUs }) ?? ''));
  const sides = await sidesOf(linked.pair, linked.offsetUs);
  for (const index of [0, 1] as const) checkSide(pair[index], sides, index, offsetUs);
  return sides;
}

function drawPair(random: RandomSource, seed: number): RunPair {
  const given = `mode ${pick(random, ['cluster', ...MODES])}; server ${pick(random, SERVER_NAMES)}; rate 100`;
  const idle = runOf([], given, seed);
  const drawRun = (): PairedRun =>
    withFaults(
      [idle, idle],
      pick(random, defaultCases(idle.setup)).faults,
      below(random, 2_000_000),
    )[0];
  if (chance(random, 20)) return [drawRun(), drawRun()];
  const [name, values] = pick(random, Object.entries(suggestedSettings(idle)));
  const value = pick(
    random,
    values.filter((one) => one !== settingOf(idle.setup, name)),
  );
  const pair = reading(() => pairOf(drawRun(), settingLine(name, value)));
  // The page rejects a topology that lacks the target of a fault.
  return pair.ok ? pair.value : drawPair(random, seed);
}

function checkSide(
  run: PairedRun,
  sides: Both<ComparedSide>,
  index: SideIndex,
  offsetUs: number,
): void {
  const side = sides[index];
  const alone = new HostBench(engineApi);
  const atPlayhead = alone.get('run.open', { ...run, atUs: side.originUs + offsetUs }).summary;
  assertEqual(side.host.workspace.session.state.summary, atPlayhead);
  alone.get('transport.runUntil', { kind: 'time', atUs: side.summary.nowUs });
  alone.wait(1_000);
  const { summary } = alone.get('run.attach', null);
  assertEqual(side.summary, summary);

  const table = new Map(outcomeRows(t, sides).map(({ title, values }) => [title, values[index]]));
  const { outage, isDown, lost, atRisk } = outcomeOf(summary, run.inputs[0]?.atUs);
  const length = `${groupDigits(lengthUs(outage) / 1_000)} ms`;
  assertEqual(
    table.get(compare.outage),
    isDown || outage?.isOver === false ? compare.ongoing : length,
  );
  assertEqual(table.get(compare.lost), groupDigits(lost));
  assertEqual(table.get(compare.atRisk) ?? '0', groupDigits(atRisk));

  workspace.session.setState({ summary, setup: run.setup, visitId: newVisitId() });
  applyTrace(
    workspace.session,
    alone.events('trace').flatMap(({ events }) => events),
    true,
    0,
  );
  const overview = readTimeline(workspace.session, summary, {
    t,
    choice: AUTOMATIC,
    isNarrow: false,
    cursorUs: summary.nowUs,
  });
  const { startUs, endUs } = overview?.framed ?? {};
  assertEqual([side.episode?.startUs, side.episode?.endUs], [startUs, endUs]);
  const episode = episodeOf(summary, overview?.episode ?? null);
  const rows = episode
    ? phaseRows(workspace, t, episode, summary.nowUs, String).slice(0, episode.phases.length)
    : [];
  for (const phase of rows.filter(({ state }) => state === 'done'))
    assertEqual(table.get(phase.title), formatLength(phase, startUs ?? 0));
}
