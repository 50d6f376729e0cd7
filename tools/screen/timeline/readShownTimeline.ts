/** Reads the timeline of the open page, with the phases that its details list. */
import type { Episode } from '../../../src/model/protocol/failover/Episode.ts';
import type { T } from '../../../src/text/i18n/translate.ts';
import type { RunSummary } from '../../../src/model/protocol/Summary.ts';
import { phaseRows, type PhaseRow } from '../../../src/page/views/timeline/failover/phaseRows.ts';
import { AUTOMATIC, rowsRange, viewOf } from '../../../src/page/views/timeline/camera.ts';
import {
  episodeOf,
  readTimeline,
  type TimelineData,
} from '../../../src/page/views/timeline/readTimeline.ts';
import type { RunSession } from '../../../src/page/store/session/session.ts';
import { namesOf } from '../../../src/page/store/nodeNames.ts';

export interface ShownTimeline {
  readonly data: TimelineData;
  readonly episode: Episode | null;
  readonly details: readonly PhaseRow[];
  /** The note beside the title once the visitor has chosen the whole run. */
  readonly wholeNote: string;
  /** The period for which the rows have bars. */
  readonly view: { readonly fromUs: number; readonly toUs: number };
}

/**
 * @param hasRoles whether the visitor has added the rows of the nodes' roles
 * @param selected the node whose shard's failover the visitor has chosen, or null
 */
export function readShownTimeline(
  session: RunSession,
  summary: RunSummary,
  t: T,
  hasRoles: boolean,
  selected: number | null,
): ShownTimeline | null {
  const { nowUs } = summary;
  const tracks = hasRoles ? (['roles'] as const) : [];
  const data = readTimeline(session, summary, {
    t,
    choice: selected === null ? AUTOMATIC : { ...AUTOMATIC, newestUs: Infinity, focus: selected },
    isNarrow: false,
    cursorUs: nowUs,
    tracks,
  });
  if (data === null) return null;
  const episode = episodeOf(summary, data.episode);
  const visible = viewOf(session, data, null, nowUs, nowUs);
  const choice = { ...AUTOMATIC, mode: 'whole', newestUs: Infinity } as const;
  const whole = readTimeline(session, summary, { t, choice, isNarrow: false, cursorUs: nowUs });
  return {
    data,
    wholeNote: whole?.note ?? data.note,
    episode,
    details: episode
      ? phaseRows(session.workspace, t, episode, nowUs, namesOf(session)).slice(
          0,
          episode.phases.length,
        )
      : [],
    view: visible === data.framed?.view ? visible : rowsRange(visible),
  };
}

export function textsOfTimeline({ data, details }: ShownTimeline): readonly string[] {
  const rows = [...data.nodes, ...data.requests];
  return [
    data.note,
    ...data.marks.map(({ label }) => label),
    ...[...data.phaseTracks, ...details].flatMap(({ title, explanation }) => [title, explanation]),
    ...rows.flatMap(({ title, spans }) => [title, ...spans.flatMap(({ labels }) => labels)]),
  ].filter((text) => text !== '');
}
