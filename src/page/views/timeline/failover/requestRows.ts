/** The timeline's rows that show when the shards accepted writes, and which of those are unsafe. */
import { episodeKey, type Episode } from '../../../../model/protocol/failover/Episode.ts';
import { outagesOf } from '../../../../analysis/runs/outcome.ts';
import { longestOutage } from '../../../../model/protocol/failover/outages.ts';
import { episodesIn, hasOtherShards } from '../../../charts/failover/frameEpisode.ts';
import { groupShards } from '../../../charts/failover/groupShards.ts';
import { isIn, marksIn, spansIn, thinned } from '../../../charts/failover/laneSpans.ts';
import {
  overlaid,
  SERVICE_LOOKS,
  serviceSpans,
  type ServiceSpan,
} from '../../../charts/failover/serviceSpans.ts';
import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import { formatDuration } from '../../../../model/base/formatTime.ts';
import type { ShardLane } from '../../../charts/timeline/TimelineModel.ts';
import {
  CLIENT_REASONS,
  type Outage,
  type OutagePhase,
} from '../../../../model/protocol/Availability.ts';
import { nameAt } from '../../../../model/protocol/deployment.ts';
import { outageLabels, serviceLabels, type Brief } from '../../shared/labels/serviceWords.ts';
import { isLossShown } from './isLossShown.ts';
import { phaseName } from './phaseWords.ts';
import { withStalls } from './dropSpans.ts';
import { grainOf, type LaneFacts, type LaneRow, type LaneSpan } from './laneRows.ts';
import { usedShards } from '../../../charts/failover/serviceNow.ts';
import { mayBeOldMaster } from './mayBeOldMaster.ts';
import { clientRows } from './clientRows.ts';
import { listSides } from './listSides.ts';
import { LETTERS_MAX, shardsTitle } from './shardsTitle.ts';
import { outageAt } from './outageAt.ts';

/** A lane has the phases of this many of its latest failovers. */
const EPISODES_MAX = 6;
/** The other shards recover within this time after a failover that took the cluster down. */
const RECOVERY_US = 1_000_000;

interface Lanes {
  /** The shards of the framed failover, or else the shard with the longest outage. It may be empty. */
  readonly own: readonly number[];
  /** The other shards, in groups that were in the same states. */
  readonly groups: readonly (readonly number[])[];
}

/** Returns a lane for each story that the shards have in the visible range. */
export function requestRows(facts: LaneFacts): readonly LaneRow[] {
  const { own, groups } = listLanes(facts);
  const isOnlyLarge = hasOneLargeGroup(groups);
  const others = (): readonly LaneRow[] =>
    groups.map((group) => groupRow(facts, group, isOnlyLarge));
  const sides = sideRows(facts, own);
  if (sides.length > 0) return [...sides, ...others()];
  if (groups.length + Math.sign(own.length) <= 1)
    return [allShardsRow(facts), ...clientRows(facts, own), ...externalRows(facts)];
  return [...ownRows(facts, own), ...clientRows(facts, own), ...externalRows(facts), ...others()];
}

/** In the player, each side of the clients has its own row in place of the shard's. */
function sideRows(facts: LaneFacts, own: readonly number[]): readonly LaneRow[] {
  if (facts.isBrief !== true || clientRows(facts, own).length === 0) return [];
  return listSides(facts).map(({ title, summary, instance }) => ({
    title,
    spans: spansOf({ ...facts, summary }, new Set(own), 'length').map((span) =>
      span.ongoing ? { ...span, ongoing: { ...span.ongoing, instance, isNamed: true } } : span,
    ),
  }));
}

/**
 * Leaves out the shards without a failover that were served throughout. After a single fault, it
 * also leaves out those that were down only because of that failover, if all recovered with it.
 */
export function affectedRows(facts: LaneFacts): readonly LaneRow[] {
  const { summary, view } = facts;
  const { own, groups } = listLanes(facts);
  const episodes = episodesIn(summary.episodes, view);
  const endUs = episodes[0]?.endUs ?? -1;
  const outlastsFailover = (one: Outage): boolean =>
    endUs >= 0 && one.fromUs < endUs && one.toUs > endUs + RECOVERY_US;
  const { faults } = facts.model;
  const firstLater = faults.firstFrom((episodes[0]?.startUs ?? Infinity) + 1);
  const hasLaterFault = firstLater < faults.firstFrom(endUs < 0 ? Infinity : endUs);
  const showsAll =
    episodes.length > 1 || hasLaterFault || outagesOf(summary).some(outlastsFailover);
  const affected = new Set(
    [
      ...outagesOf(summary).filter(
        ({ phases }) => showsAll || !phases.some(isClusterDown) || phases.some(isOwnCause),
      ),
      ...summary.unsafeTimes.periods,
    ].flatMap((period) => (isIn(period, view) ? period.shard : [])),
  );
  for (const { shard } of episodes) affected.add(shard);
  const shown = groups.filter((group) => group.some((shard) => affected.has(shard)));
  if (groups.length + Math.sign(own.length) <= 1 || own.length + shown.length === 0)
    return [allShardsRow(facts)];
  const isRest = shown.length === groups.length && hasOneLargeGroup(groups);
  // The titles of the collapsed timeline have no room for "Writes to other shards".
  const rowOf = (group: readonly number[]): LaneRow =>
    groupRow(group.length > LETTERS_MAX ? { ...facts, isNarrow: true } : facts, group, isRest);
  return [...ownRows(facts, own), ...shown.map(rowOf)];
}

function hasOneLargeGroup(groups: Lanes['groups']): boolean {
  return groups.filter(({ length }) => length > LETTERS_MAX).length === 1;
}

function isClusterDown({ reason }: OutagePhase): boolean {
  return reason === 'clusterDown';
}

function isOwnCause(phase: OutagePhase): boolean {
  return !isClusterDown(phase) && !CLIENT_REASONS.includes(phase.reason);
}

function listLanes({ summary, view, episode }: LaneFacts): Lanes {
  const longest = longestOutage(outagesOf(summary).filter(({ toUs }) => toUs > view.fromUs));
  const own = [episode?.shard ?? longest?.shard ?? -1].filter((one) => one in summary.shards);
  // Each separate node starts in a shard of its own, most of which never get slots.
  const used =
    summary.formation &&
    new Set([...usedShards(summary), ...outagesOf(summary).map(({ shard }) => shard)]);
  const others = [...summary.availability.startupEndUs.keys()].filter(
    (one) => !own.includes(one) && used?.has(one) !== false,
  );
  return { own, groups: groupShards(summary, others, view) };
}

function ownRows(facts: LaneFacts, own: readonly number[]): readonly LaneRow[] {
  if (own.length === 0) return [];
  const row = {
    title: shardsTitle(facts, own),
    spans: spansOf(facts, new Set(own), 'length'),
  };
  return [withPhases(facts, row, own)];
}

function groupRow(facts: LaneFacts, group: readonly number[], isRest: boolean): LaneRow {
  const spans = withStalls(facts, groupSpans(facts, group));
  return withPhases(facts, { title: shardsTitle(facts, group, isRest), spans }, group);
}

/** With several failovers in view, a lane has the phases of its own, or of its first shard's. */
function withPhases(facts: LaneFacts, row: LaneRow, shards: readonly number[]): LaneRow {
  const { t, summary, view } = facts;
  const episodes = episodesIn(summary.episodes, view);
  const [shard] = episodes.map((one) => one.shard).filter((one) => shards.includes(one));
  if (episodes.length < 2 || shard === undefined) return row;
  const phases = episodes
    .filter((one) => one.shard === shard)
    .slice(-EPISODES_MAX)
    .flatMap((one) =>
      one.phases
        .filter(({ name, startUs }) => startUs >= 0 && name !== 'reconfigure')
        .map((phase) => ({ ...phase, title: phaseName(t, phase, one), episode: episodeKey(one) })),
    );
  return { ...row, phases };
}

/** Returns the title of the row that names the framed failover's phases. */
export function phasesTitle({ t, summary, view, episode }: LaneFacts): string {
  const letter = summary.shards[episode?.shard ?? -1]?.letter;
  return episode && letter && hasOtherShards(episode, episodesIn(summary.episodes, view))
    ? t('failover.phasesOf', { letter })
    : t('failover.phases');
}

/** Returns one row for all shards. If they were in different states, as in a rollout, its title says so. */
export function allShardsRow(facts: LaneFacts): LaneRow {
  const { t, summary, view } = facts;
  const isMixed =
    groupShards(summary, [...summary.availability.startupEndUs.keys()], view).length > 1;
  const spans = spansOf(facts, new Set(summary.shards.keys()), 'length');
  return {
    title: t(`failover.${isMixed ? 'any' : 'all'}_${summary.availability.judgedBy}`),
    spans: isMixed ? spans.map((span) => withShardName(facts, span)) : spans,
  };
}

/** In a row for all shards, an outage that has ended names the shard whose length it gives. */
function withShardName({ summary }: LaneFacts, span: LaneSpan): LaneSpan {
  if (span.look !== 'failing' || span.toUs === Infinity || span.ongoing !== undefined) return span;
  const longest = longestOutage(outagesOf(summary).filter((one) => isIn(one, span)));
  const subject = summary.shards[longest?.shard ?? -1]?.letter;
  return subject === undefined ? span : { ...span, subject };
}

/** @param usedFromUs the time before which the shard had no keys to serve */
export function shardRow(
  facts: LaneFacts,
  lane: ShardLane,
  usedFromUs: number,
  brief: Brief = 'reason',
): LaneRow {
  const pauses = spansIn(lane.waiting, facts.view).map((span): LaneSpan => ({
    ...span,
    look: 'rejecting',
    labels: [facts.t('failover.pausedWrites')],
  }));
  const spans = spansOf(facts, new Set([lane.shard]), brief, usedFromUs);
  return { title: shardsTitle(facts, [lane.shard]), spans: [...spans, ...pauses] };
}

/** A node that started separately leaves its own shard empty when it becomes a replica. */
export function listShardLanes({ model, summary }: LaneFacts): readonly ShardLane[] {
  return model.shards.filter(({ shard }) => summary.shards[shard]?.nodes.length !== 0);
}

function spansOf(
  facts: LaneFacts,
  shards: ReadonlySet<number>,
  preferred: Brief,
  usedFromUs = 0,
): readonly LaneSpan[] {
  const brief = facts.isBrief ? 'lengthOnly' : preferred;
  const { t, summary, view, model } = facts;
  // The player leaves the time before a failover without a label.
  const quietUntilUs = facts.isBrief ? (facts.episode?.startUs ?? 0) : 0;
  const unused: ServiceSpan = { look: 'unknown', fromUs: 0, toUs: usedFromUs };
  const all = overlaid([unused, ...serviceSpans(summary, shards)]);
  // A loss event names the slot's initial shard, whose row it must not mark after a migration.
  const { periods, completeFromUs } = summary.unsafeTimes;
  const mayHaveLost =
    completeFromUs > 0 ||
    periods.some(({ shard, status }) => status === 'lost' && shards.has(shard));
  const losses = model.shards
    .flatMap(({ shard, lost }) => (shards.has(shard) ? marksIn(lost, view, grainOf(view)) : []))
    .filter(({ fromUs }) => isLossShown(summary, fromUs) && (mayHaveLost || fromUs > summary.nowUs))
    .map((mark): LaneSpan => ({ ...mark, look: 'loss', labels: [] }));
  const visible = all.filter((span) => isIn(span, view));
  const merged = thinned(visible, grainOf(view), ({ look }) => SERVICE_LOOKS.indexOf(look));
  const spans = merged
    .flatMap((span) => splitAtNewMaster(facts, span, shards))
    .map((span): LaneSpan => {
      const { fromUs, toUs, look } = span;
      const shown = atCursor(span, facts.cursorUs);
      const labels = serviceLabels(t, shown, summary.availability.judgedBy, brief);
      const isOnly = look !== 'failing' && all.filter((one) => one.look === look).length === 1;
      const fuller = fullerLabels(facts, span, { shards, labels, isOnly });
      const seq = look === 'lost' ? losses.find((one) => one.fromUs >= fromUs)?.seq : undefined;
      return {
        fromUs,
        toUs,
        look,
        labels: look === 'served' && fromUs < quietUntilUs ? [] : (fuller ?? labels),
        ...ongoingOf(shown.outage ? [shown.outage] : [], brief),
        ...(seq !== undefined && { seq }),
      };
    });
  return [
    ...spans,
    ...thinned(
      losses.toSorted((a, b) => a.fromUs - b.fromUs),
      1,
      () => 0,
    ),
  ];
}

/** Marks the labels of these outages as running, if the longest of them is ongoing. */
function ongoingOf(outages: readonly Outage[], brief: Brief): Pick<LaneSpan, 'ongoing'> {
  const { isOver = true, instances: [instance] = [] } = longestOutage(outages) ?? {};
  if (isOver) return {};
  const shards = outages.map(({ shard }) => shard);
  return { ongoing: { shards, brief, ...(instance !== undefined && { instance }) } };
}

/** After a rewind, an ongoing outage has the length that the headline gives at the cursor. */
function atCursor({ outage, ...span }: ServiceSpan, cursorUs = Infinity): ServiceSpan {
  const shown = outage && outageAt(outage, cursorUs);
  return { ...span, ...(shown && { outage: shown }) };
}

/** Returns the spans of shards that share a row, with outage labels that are true of each shard. */
function groupSpans(facts: LaneFacts, group: readonly number[]): readonly LaneSpan[] {
  const { t, summary, cursorUs = Infinity } = facts;
  const brief = facts.isBrief ? 'lengthOnly' : 'reason';
  const shards = new Set(group);
  const outages = outagesOf(summary).filter(({ shard }) => shards.has(shard));
  return spansOf(facts, shards, 'reason').map((whole) => {
    if (whole.look !== 'failing' || group.length === 1) return whole;
    const span = { fromUs: whole.fromUs, toUs: whole.toUs, look: whole.look };
    const during = outages.filter(({ fromUs }) => fromUs >= span.fromUs && fromUs < span.toUs);
    const count = new Set(during.map(({ shard }) => shard)).size;
    if (count < group.length)
      return { ...span, labels: [t('failover.someFailing', { count, all: group.length })] };
    const longest = group.flatMap(
      (shard) => longestOutage(during.filter((one) => one.shard === shard)) ?? [],
    );
    const shown = longest.flatMap((outage) => outageAt(outage, cursorUs) ?? []);
    if (shown.length === 0) return whole;
    return { ...span, labels: outageLabels(t, shown, brief), ...ongoingOf(shown, brief) };
  });
}

interface SpanContext {
  readonly shards: ReadonlySet<number>;
  readonly labels: readonly string[];
  /** Whether the row has no other span of this look in the whole run. */
  readonly isOnly: boolean;
}

/** Adds the number of unsafe writes or the new master's name to a span's labels, if it is known. */
function fullerLabels(
  facts: LaneFacts,
  { look, fromUs }: ServiceSpan,
  { shards, labels, isOnly }: SpanContext,
): readonly string[] | null {
  const { t, summary } = facts;
  const [what = '', brief = ''] = labels;
  if (look === 'served' && shards.size === 1) {
    const episode = findPromotion(facts, fromUs, shards);
    if (episode === undefined || mayBeOldMaster(episode, fromUs)) return null;
    return [
      t('failover.acceptedBy', { what, node: nameAt(summary.nodes, episode.successor) }),
      what,
    ];
  }
  if ((look !== 'atRisk' && look !== 'lost') || !isOnly) return null;
  const groups = summary.unsafeGroups.filter(
    ({ reason }) => (reason !== null) === (look === 'lost'),
  );
  const sum = (some: typeof groups): number => some.reduce((all, { writes }) => all + writes, 0);
  const own = sum(groups.filter(({ shard }) => shards.has(shard)));
  // A summary lists only the largest groups.
  if (own === 0 || sum(groups) !== summary.ledger[look]) return null;
  const writes = formatInteger(own);
  const long = [what, brief].map((one) =>
    t('failover.countedWrites', { count: own, writes, what: one }),
  );
  return [...long, t('failover.counted', { writes, what: brief }), brief];
}

/**
 * Returns the failover whose new master a served span names. The span follows that failover's outage,
 * or a later one in which the shard kept its master.
 */
function findPromotion(
  { summary, view }: LaneFacts,
  fromUs: number,
  shards: ReadonlySet<number>,
): Episode | undefined {
  const last = summary.episodes.findLast((one) => one.startUs < fromUs && shards.has(one.shard));
  const endUs = last?.isReplaced ? (last.outage?.toUs ?? Infinity) : Infinity;
  const isRecent = endUs < fromUs && endUs >= view.fromUs && last?.source.kind === 'automatic';
  return endUs === fromUs || isRecent ? last : undefined;
}

/** If the old master may have ended an outage, the new master is named from its own first write. */
function splitAtNewMaster(
  facts: LaneFacts,
  span: ServiceSpan,
  shards: ReadonlySet<number>,
): readonly ServiceSpan[] {
  if (span.look !== 'served' || shards.size > 1) return [span];
  const episode = findPromotion(facts, span.fromUs, shards);
  if (episode?.source.kind !== 'automatic' || !mayBeOldMaster(episode, span.fromUs)) return [span];
  const { winnerWriteAtUs = -1 } = episode.source.failover;
  if (winnerWriteAtUs <= span.fromUs || winnerWriteAtUs >= span.toUs) return [span];
  return [
    { ...span, toUs: winnerWriteAtUs },
    { ...span, fromUs: winnerWriteAtUs },
  ];
}

/**
 * Returns the timeline row for the requests of real external clients. Only their acknowledged
 * writes are known, so the row shows only the time from the master's exit to the next such write.
 */
function externalRows({ t, episode }: LaneFacts): readonly LaneRow[] {
  if (episode?.source.kind !== 'automatic') return [];
  const { faultAtUs, hasMasterEnded, externalWriteAtUs } = episode.source.failover;
  if (externalWriteAtUs === undefined || !hasMasterEnded) return [];
  const length = formatDuration(externalWriteAtUs - faultAtUs);
  const labels = [t('failover.noWritesFor', { length }), length];
  const gap: LaneSpan = { fromUs: faultAtUs, toUs: externalWriteAtUs, look: 'failing', labels };
  return [{ title: t('failover.realClients'), spans: [gap] }];
}
