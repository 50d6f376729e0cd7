/** Lists every claim of the timeline, and compares each with the servers' answers and logs. */
import { SECOND_US } from '../../../src/model/base/timeUnits.ts';
import type { RunSummary } from '../../../src/model/protocol/Summary.ts';
import type { LaneRow } from '../../../src/page/views/timeline/failover/laneRows.ts';
import type { PhaseRow } from '../../../src/page/views/timeline/failover/phaseRows.ts';
import { wrongCause } from '../causeChecks.ts';
import { EDGE_US, wrongOutage } from '../evidence/outages.ts';
import type { RecordedRun } from '../evidence/RecordedRun.ts';
import { seconds, unless, verdictOf, type Judgement, type Verdict } from '../Judgement.ts';
import type { PhraseBook } from '../PhraseBook.ts';
import { LABEL_CHECKS, LOOK_CHECKS } from './barChecks.ts';
import { MARK_CHECKS, wrongFaultMark } from './markChecks.ts';
import { PHASE_CHECKS, wrongPhase } from './phaseChecks.ts';
import type { ShownTimeline } from './readShownTimeline.ts';
import { STEP_CHECKS } from './stepChecks.ts';
import type { TimelineClaim } from './TimelineClaim.ts';

const CHECKS = { ...PHASE_CHECKS, ...MARK_CHECKS, ...LABEL_CHECKS, ...STEP_CHECKS };
const FAULT_MARK = /^(?:fault\.mark_|timeline\.mark)/;
const CAUSE = 'cause.why_';
/** The timeline merges bars that are narrower than this fraction of its width, about two pixels. */
const GRAIN = 1 / 600;

/** The first sample is after the processes have booted, which the timeline does not show. */
const SAMPLE_US = 2 * SECOND_US;

type Place = Omit<TimelineClaim, 'params' | 'inner'>;

export function judgeTimeline(
  shown: ShownTimeline,
  summary: RunSummary,
  run: RecordedRun,
  book: PhraseBook,
): readonly Judgement[] {
  const { data, episode, details } = shown;
  const whole: Place = {
    run,
    now: run.now,
    summary,
    episode,
    fromUs: 0,
    toUs: run.nowUs,
    isOngoing: true,
    shards: [],
    node: -1,
  };
  return [
    ...summary.availability.outages.map((outage) => ({
      kind: 'timeline.outage',
      claim: `shard ${outage.shard} from ${seconds(outage.fromUs)} to ${seconds(outage.toUs)}`,
      why: wrongOutage(run, outage),
    })),
    judgeText(data.note, whole, book),
    judgeText(shown.wholeNote, whole, book),
    ...data.marks.map(({ value, label }) =>
      judgeText(label, { ...whole, fromUs: value, toUs: value }, book),
    ),
    ...[...data.phaseTracks, ...details].flatMap((phase) => judgePhase(phase, whole, book)),
    ...[...data.nodes, ...data.requests].flatMap((row) => judgeRow(row, shown, whole, book)),
  ];
}

function judgeText(text: unknown, place: Place, book: PhraseBook): Judgement {
  const { key, params } = book.phraseOf(text);
  const inner = (part: unknown): Verdict => {
    const { kind, why } = judgeText(part, place, book);
    return why && `${kind}: ${why}`;
  };
  const why = key.startsWith(CAUSE)
    ? wrongCause(place.run, key.slice(CAUSE.length), params)
    : FAULT_MARK.test(key)
      ? wrongFaultMark({ ...place, params, inner }, key)
      : verdictOf(CHECKS, key, { ...place, params, inner });
  return { kind: key, claim: `"${String(text)}" at ${seconds(place.fromUs)}`, why };
}

function judgePhase(phase: PhaseRow, whole: Place, book: PhraseBook): readonly Judgement[] {
  const { name, state, startUs, endUs, explanation } = phase;
  const place = {
    ...whole,
    fromUs: startUs,
    toUs: endUs < 0 ? whole.toUs : endUs,
    isOngoing: endUs < 0,
  };
  const why =
    unless(startUs <= place.toUs && place.toUs <= whole.toUs, 'its times are out of order') ??
    wrongPhase({ ...place, params: {}, inner: () => null }, phase);
  return [
    { kind: `timeline.phase.${name}`, claim: `${name} is ${state}`, why },
    ...(explanation === '' ? [] : [judgeText(explanation, place, book)]),
  ];
}

function judgeRow(
  row: LaneRow,
  shown: ShownTimeline,
  whole: Place,
  book: PhraseBook,
): readonly Judgement[] {
  const { key, params } = book.phraseOf(row.title);
  const shards = shown.data.requests.includes(row) ? shardsOf(row, shown.data.requests, whole) : [];
  const node = row.node ?? whole.now.nodeNamed(params['replica']);
  const marginUs = (shown.view.toUs - shown.view.fromUs) * GRAIN + EDGE_US;
  return row.spans.flatMap(({ look, labels, ...span }) => {
    const fromUs = span.fromUs;
    const toUs = Math.min(span.toUs, whole.toUs);
    const place = { ...whole, fromUs, toUs, isOngoing: span.toUs > toUs, shards, node };
    // The part of a bar that lies outside the timeline's range is not drawn.
    const isAtPresent = place.isOngoing && toUs <= shown.view.toUs;
    const firstUs = Math.max(fromUs, shown.view.fromUs) + marginUs;
    const lastUs = isAtPresent ? toUs : Math.min(toUs, shown.view.toUs) - marginUs;
    const samplesUs = samplesWithin(firstUs, lastUs, isAtPresent);
    const isWorst = key.startsWith('failover.any');
    const bar = { ...place, params: {}, inner: () => null, samplesUs, isWorst, marginUs };
    return [
      {
        kind: `timeline.bar.${look}`,
        claim: `${row.title} from ${seconds(fromUs)} to ${seconds(toUs)}`,
        why: verdictOf(LOOK_CHECKS, look, bar),
      },
      ...labels.map((label) => judgeText(label, place, book)),
    ];
  });
}

/** Instants on a fixed grid are asked about only once in a run, however many pauses show them. */
function samplesWithin(firstUs: number, lastUs: number, isOngoing: boolean): readonly number[] {
  const first = Math.max(1, Math.ceil(firstUs / SAMPLE_US));
  const grid = Array.from(
    { length: Math.floor(lastUs / SAMPLE_US) - first + 1 },
    (_, at) => (first + at) * SAMPLE_US,
  );
  return [...grid, ...(isOngoing && lastUs >= Math.max(firstUs, SAMPLE_US) ? [lastUs] : [])];
}

/** The shards that a row's English title names. Without letters, it has those of no other row. */
function shardsOf(row: LaneRow, rows: readonly LaneRow[], { now }: Place): readonly number[] {
  const lettersIn = ({ title }: LaneRow): readonly number[] =>
    /\+/.test(title)
      ? []
      : (title.match(/\b(?:[A-Z]|(?:[\w-]+:|db)?\d{4,5})\b/g) ?? []).map((name) =>
          now.homeOf(now.nodeNamed(name)),
        );
  if (lettersIn(row).length > 0) return lettersIn(row);
  // Two titles such as "A + 2" do not say how they divide the shards that they leave out.
  const [, first] = /\b([A-Z]|(?:[\w-]+:|db)?\d{4,5}) \+/.exec(row.title) ?? [];
  if (first !== undefined && rows.filter(({ title }) => /\+/.test(title)).length > 1)
    return [now.homeOf(now.nodeNamed(first))];
  return now.shards.filter((shard) => !rows.flatMap(lettersIn).includes(shard));
}
