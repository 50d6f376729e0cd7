/** The author's choices for a run's figure, and the figure that follows from them. */
import {
  figureOfRun,
  slotCalculatorOf,
} from '../../../../../content/lessons/figures/figureOfRun.ts';
import {
  withPartChanges,
  type PartChanges,
} from '../../../../../content/lessons/figures/figureParts.ts';
import {
  suggestedPeriod,
  type FigurePeriod,
} from '../../../../../content/lessons/figures/periodStops.ts';
import type { RunControl } from '../../../../../content/lessons/figures/runControls.ts';
import type { Ask } from '../../../../../content/lessons/LessonHost.ts';
import { titleOf } from '../../../../../content/lessons/proposal/titleOf.ts';
import {
  FIGURE_CHARTS,
  type FigureChart,
  type SharedFigure,
} from '../../../../../model/formats/figures/SharedFigure.ts';
import type { Drawing } from '../../../../../model/formats/lessons/stepParts.ts';
import { holdsData, isSentinel } from '../../../../../model/protocol/deployment.ts';
import type { LocalizedText } from '../../../../../model/protocol/LocalizedText.ts';
import type { Moment } from '../../../../../model/protocol/moments/Moment.ts';
import type { RunPosition } from '../../../../../model/protocol/RunPosition.ts';
import type { RunSummary } from '../../../../../model/protocol/Summary.ts';
import { isLargeCluster } from '../../../../charts/large/isLargeCluster.ts';
import { FIGURE_WORDS } from './figureWords.ts';

export interface FigureSource {
  /** The run up to its end, with placeholders for its passwords unless the author includes them. */
  readonly run: RunPosition;
  /** The time that the playground shows. */
  readonly nowUs: number;
  readonly moments: readonly Moment[];
  readonly summary: RunSummary;
}

export type RunFigurePicture = 'overview' | Drawing | FigureChart;

export interface RunFigureDraft {
  /** Null for the suggested title. */
  readonly title: LocalizedText | null;
  readonly period: FigurePeriod;
  readonly picture: RunFigurePicture;
  readonly parts: PartChanges;
  readonly hasOtherShards: boolean;
  readonly control: RunControl | null;
}

/** The picture of more nodes is too high for an article. */
const NODES_MAX = 9;

/** A figure begins with only one shard if the period is a failover that involves no other shard. */
export function firstDraft(source: FigureSource): RunFigureDraft {
  const { moments, summary } = source;
  const period = suggestedPeriod(moments);
  const within = momentsIn(moments, period);
  const names = namesInShard(source, period);
  const isOneFailover =
    within.some(({ kind }) => kind === 'promotion') &&
    within.every(
      ({ subject, inputs = [] }) =>
        names.includes(subject) && inputs.every(({ type }) => type !== 'link.cut'),
    );
  const isPart = summary.shards.length > 1 && (isOneFailover || summary.nodes.length > NODES_MAX);
  const keys = within.some(({ kind }) => kind === 'command');
  return {
    title: null,
    period,
    picture: 'overview',
    parts: { clients: !keys && !isPart, writes: true, opinions: true, keys },
    hasOtherShards: !isPart,
    control: null,
  };
}

export function listPictures({ moments, summary }: FigureSource): readonly RunFigurePicture[] {
  const { nodes, slots, shards } = summary;
  const isSmall = !isLargeCluster(nodes.length);
  const hasReplicas = nodes.filter(holdsData).length > shards.length;
  const offered: Readonly<Record<RunFigurePicture, boolean>> = {
    overview: true,
    mesh: isSmall && (slots !== undefined || nodes.some(isSentinel)),
    backlog: isSmall && hasReplicas,
    migration: moments.some(({ kind }) => kind === 'migration'),
    lagChart: isSmall && hasReplicas,
    slotCalculator: slots !== undefined,
  };
  return (Object.keys(offered) as RunFigurePicture[]).filter((one) => offered[one]);
}

export function suggestedTitle({ moments }: FigureSource, draft: RunFigureDraft): LocalizedText {
  if (draft.picture === 'slotCalculator') return FIGURE_WORDS.calculatorTitle;
  if (draft.picture === 'lagChart') return FIGURE_WORDS.lagTitle;
  return titleOf(momentsIn(moments, draft.period)).title;
}

export async function figureOfDraft(
  ask: Ask,
  source: FigureSource,
  draft: RunFigureDraft,
): Promise<SharedFigure> {
  const { period, picture, parts, control, hasOtherShards } = draft;
  const title = draft.title ?? suggestedTitle(source, draft);
  if (picture === 'slotCalculator')
    return slotCalculatorOf({ ...source.run, atUs: source.nowUs }, title);
  const chart = FIGURE_CHARTS.find((one) => one === picture) ?? null;
  const isOneShard = picture === 'backlog' || (picture === 'overview' && !hasOtherShards);
  const shows = [
    ...(picture === 'overview' ? withPartChanges([], parts) : chart === null ? [picture] : []),
    ...(isOneShard ? namesInShard(source, period) : []),
  ];
  return figureOfRun(ask, source.run, { title, period, shows, chart, control });
}

/** Names the Sentinels, and the nodes of the shard that the period is about. */
function namesInShard({ moments, summary }: FigureSource, period: FigurePeriod): readonly string[] {
  const servers = summary.nodes.filter(holdsData);
  const within = momentsIn(moments, period);
  const [subject = servers[0]] = [
    ...within.filter(({ kind }) => kind === 'promotion'),
    ...within,
  ].flatMap((moment) => servers.find(({ name }) => name === moment.subject) ?? []);
  return summary.nodes
    .filter((node) => isSentinel(node) || node.presentShard === subject?.presentShard)
    .map(({ name }) => name);
}

function momentsIn(moments: readonly Moment[], { first, last }: FigurePeriod): readonly Moment[] {
  return moments.slice(
    moments.indexOf(first),
    last === null ? undefined : moments.indexOf(last) + 1,
  );
}
