/** The rows of the outcome table. A change is given only between two values that are both final. */
import { knownViolations } from '../../../../model/protocol/Application.ts';
import { mapBoth } from '../../../../analysis/runs/compare/both.ts';
import { finalOutageUs } from '../../../../analysis/runs/trial/measureHarm.ts';
import { shownMs } from '../../../../model/protocol/failover/failoverPhases.ts';
import { originOf } from '../../../../model/protocol/failover/Episode.ts';
import { groupDigits } from '../../../../model/base/groupDigits.ts';
import type { T } from '../../shared/language/useT.ts';
import { nameAt } from '../../../../model/protocol/deployment.ts';
import type { Both } from '../../../../model/protocol/RunPair.ts';
import { formatLength } from '../../timeline/failover/phaseRows.ts';
import { phaseName } from '../../timeline/failover/phaseWords.ts';
import type { ComparedSide } from './readSide.ts';
import { hitRatePercent } from '../../../../model/protocol/metrics/requestShares.ts';
import { outagesOf } from '../../../../analysis/runs/outcome.ts';
import type { Outage } from '../../../../model/protocol/Availability.ts';
import { lengthUs } from '../../../../model/protocol/failover/outages.ts';
import { nameClients } from '../../../../text/sentences/headline/nameSide.ts';

export interface OutcomeRow {
  readonly title: string;
  readonly values: Both<string>;
  readonly change: string;
  readonly look: 'main' | 'phase' | 'plain';
}

interface Cell {
  readonly text: string;
  /** Absent if the text is not a final measurement. */
  readonly value?: number | string;
  readonly unit?: string;
}

const NONE = '–';

/** Returns Infinity if requests still fail at the end. */
export function outageMs({ harm }: ComparedSide): number {
  return Math.round(finalOutageUs(harm) / 1_000);
}

/** Returns null unless a replica was promoted and the failover has ended. */
function failoverMs({ episode }: ComparedSide): number | null {
  if (!episode?.isReplaced || episode.endUs < 0) return null;
  return Math.round((episode.endUs - originOf(episode)) / 1_000);
}

export function outcomeRows(t: T, sides: Both<ComparedSide>): readonly OutcomeRow[] {
  const row = (
    title: string,
    look: OutcomeRow['look'],
    read: (side: ComparedSide) => Cell,
  ): OutcomeRow => {
    const cells = mapBoth(sides, read);
    return { title, look, values: mapBoth(cells, ({ text }) => text), change: changeOf(t, cells) };
  };
  const unlessZero = (title: string, read: (side: ComparedSide) => number): readonly OutcomeRow[] =>
    sides.some((side) => read(side) > 0) ? [row(title, 'plain', (side) => amount(read(side)))] : [];
  const phases = new Set(
    sides.flatMap(({ episode }) => episode?.phases.map((one) => phaseName(t, one, episode)) ?? []),
  );
  const hasSeveral = sides.some(({ episodes }) => episodes.length > 1);
  // Totals are comparable only if both runs have the same length.
  const hasTotals = sides[0].originUs === sides[1].originUs;
  const hasTraffic = sides.some(({ summary }) => summary.clients.traffic);
  const trafficRows = [
    row(t('compare.served'), 'main', ({ summary }) => amount(summary.clients.okPerSecond)),
    row(t('compare.latency'), 'plain', latencyCell),
    row(t('compare.hitRate'), 'plain', hitRateCell),
  ];
  const applicationRows = [
    row(t('runs.name_violations'), 'main', (side) => violationsCell(t, side)),
    row(t('compare.checkedRecords'), 'plain', (side) => requestCell(side, 'checked')),
    row(t('runs.name_failedRequests'), 'plain', (side) => requestCell(side, 'failed')),
  ];
  return [
    ...(sides.some(({ summary }) => summary.application) ? applicationRows : []),
    ...(hasTraffic ? trafficRows : []),
    row(t('compare.outage'), 'main', (side) => outageCell(t, side)),
    row(t('compare.lost'), 'main', ({ summary, harm }) =>
      summary.ledger.acked === 0 ? { text: t('compare.noWrites') } : amount(harm.lost),
    ),
    ...unlessZero(t('compare.atRisk'), ({ harm }) => harm.atRisk),
    ...(hasTotals ? unlessZero(t('compare.acked'), ({ summary }) => summary.ledger.acked) : []),
    ...(hasTotals
      ? unlessZero(t('compare.evicted'), ({ summary }) => summary.load.evictedKeys)
      : []),
    ...(hasTotals && hasTraffic
      ? unlessZero(t('compare.stale'), ({ summary }) => summary.load.staleReads)
      : []),
    ...(hasSeveral ? unlessZero(t('compare.promotions'), ({ promotions }) => promotions) : []),
    ...unlessZero(t('compare.unnecessary'), ({ harm }) => harm.unnecessaryFailovers),
    row(t(hasSeveral ? 'compare.latestFailover' : 'compare.failoverTime'), 'main', (side) =>
      failoverCell(t, side),
    ),
    ...[...phases].map((title) => row(title, 'phase', (side) => phaseCell(t, side, title))),
    row(t('compare.newMaster'), 'plain', successorCell),
  ];
}

function amount(value: number, unit = ''): Cell {
  return { text: groupDigits(value) + unit, value, unit };
}

function violationsCell(t: T, { summary: { application } }: ComparedSide): Cell {
  const count = knownViolations(application);
  return count === null ? { text: application ? t('runs.unknown') : NONE } : amount(count);
}

function requestCell(
  { summary: { application } }: ComparedSide,
  count: 'checked' | 'failed',
): Cell {
  return application ? amount(application[count]) : { text: NONE };
}

function latencyCell({ summary: { clients } }: ComparedSide): Cell {
  const { latencyP99Us } = clients.traffic ?? clients;
  return latencyP99Us === 0 ? { text: NONE } : amount(Math.ceil(latencyP99Us / 1_000), ' ms');
}

function hitRateCell({ summary }: ComparedSide): Cell {
  const percent = hitRatePercent(summary.clients.traffic);
  return percent === null ? { text: NONE } : amount(Math.floor(percent), ' %');
}

function outageCell(t: T, side: ComparedSide): Cell {
  const ms = outageMs(side);
  const cell = ms === Infinity ? { text: t('compare.ongoing') } : amount(ms, ' ms');
  const outage = outagesOf(side.summary).find((one) => lengthUs(one) === side.harm.outageUs);
  return withClients(t, cell, outage);
}

/** Names the clients that a figure is about, unless it is about all of them. */
function withClients(t: T, cell: Cell, outage: Outage | undefined): Cell {
  if (outage?.instances === undefined) return cell;
  const clients = nameClients(outage.instances, t);
  return { ...cell, text: t('headline.lengthForClients', { length: cell.text, clients }) };
}

function failoverCell(t: T, side: ComparedSide): Cell {
  const ms = failoverMs(side);
  if (ms !== null) return withClients(t, amount(ms, ' ms'), side.episode?.outage);
  return { text: t(side.episode?.isReplaced ? 'compare.ongoing' : 'compare.noFailover') };
}

function phaseCell(t: T, { episode }: ComparedSide, title: string): Cell {
  const phase = episode?.phases.find((one) => phaseName(t, one, episode) === title);
  if (phase?.state === 'blocked') return { text: t('failover.isBlocked') };
  if (phase?.state === 'running') return { text: t('compare.ongoing') };
  if (episode === null || phase?.state !== 'done') return { text: NONE };
  return {
    ...amount(shownMs(phase, originOf(episode)), ' ms'),
    text: formatLength(phase, originOf(episode)),
  };
}

function successorCell({ episode, summary }: ComparedSide): Cell {
  if (!episode?.isReplaced) return { text: NONE };
  const name = nameAt(summary.nodes, episode.successor);
  return { text: name, value: name };
}

function changeOf(t: T, [{ value: from, unit = '' }, { value: to }]: Both<Cell>): string {
  if (from === undefined || to === undefined) return NONE;
  if (from === to) return t('compare.same');
  if (typeof from === 'string' || typeof to === 'string') return t('compare.differs');
  return `${to > from ? '+' : ''}${groupDigits(to - from)}${unit}`;
}
