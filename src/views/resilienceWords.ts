/**
 * Formats the results of the resilience check, which simulates the loss of each node, machine and
 * site in turn. Each result says what fails and what the effect is.
 */
import { SLOT_COUNT } from '../base/slotCount.ts';
import { isolate } from '../base/isolate.ts';
import type { T } from '../i18n/useT.ts';
import type {
  FailureDomain,
  DomainFailureResult,
  ResilienceReport,
} from '../protocol/ResilienceReport.ts';
import type { NodeIndex } from '../protocol/WorldInput.ts';
import { describeNodes } from './diagnosisWords.ts';

type NameOf = (node: NodeIndex) => string;

function describeDomain({ kind, name, nodes }: FailureDomain, nameOf: NameOf, t: T): string {
  if (kind === 'node') return describeNodes(nodes, nameOf, t);
  return kind === 'site' ? t('safety.site', { name }) : isolate(name);
}

/** Describes a failure as an action, such as "Lose 10.0.0.22". */
export function describeLoss(place: FailureDomain, nameOf: NameOf, t: T): string {
  return t(place.kind === 'node' ? 'safety.kill' : 'safety.lose', {
    place: describeDomain(place, nameOf, t),
  });
}

/**
 * Describes the failure of a node, machine or site, and lists the affected nodes for a machine or
 * site.
 */
export function describeRow(place: FailureDomain, nameOf: NameOf, t: T): string {
  const loss = describeLoss(place, nameOf, t);
  return place.kind === 'node'
    ? loss
    : t('safety.with', { loss, nodes: describeNodes(place.nodes, nameOf, t) });
}

/**
 * Describes a failure that leaves slots unserved.
 *
 * @param masters the number of masters in the deployment
 */
export function describeWarning(
  { place, unserved }: DomainFailureResult,
  masters: number,
  nameOf: NameOf,
  t: T,
): string {
  const outcome =
    unserved < SLOT_COUNT ? t('safety.thenSome', { count: unserved }) : t('safety.thenAllFail');
  const about = { place: describeDomain(place, nameOf, t), outcome };
  if (place.kind === 'node') return t('safety.warnNode', about);
  if (place.masters.length > 1)
    return t('safety.warnMasters', { ...about, some: place.masters.length, all: masters });
  return t('safety.warnTogether', { ...about, nodes: describeNodes(place.nodes, nameOf, t) });
}

/**
 * Returns the overall verdict of the resilience check, which simulates the loss of each node,
 * machine and site. The verdict is based on the simulations that have finished so far.
 */
export function describeVerdict(report: ResilienceReport, nameOf: NameOf, t: T): string {
  const { risks, isServed, isComplete, masters } = report;
  const [worst] = risks;
  if (!isServed) return t('safety.failing');
  if (worst !== undefined && worst.unserved > 0) return describeWarning(worst, masters, nameOf, t);
  if (!isComplete) return t('safety.trying');
  if (risks.some(({ servedAfterUs }) => servedAfterUs < 0)) return t('safety.notAllBack');
  const seconds = Math.max(0, ...risks.map(({ servedAfterUs }) => servedAfterUs)) / 1_000_000;
  return t('safety.safe', { count: risks.length, seconds });
}

export function describeRisk(risk: DomainFailureResult, t: T): string {
  const { costs, endangers } = risk;
  return [
    describeService(risk, t),
    ...(costs > 0 ? [t('proof.costs', { count: costs })] : []),
    ...(endangers > 0 ? [t('proof.thenAtRisk', { count: endangers })] : []),
  ].join(' ');
}

function describeService({ unserved, servedAfterUs }: DomainFailureResult, t: T): string {
  if (unserved > 0)
    return t(unserved < SLOT_COUNT ? 'safety.someFail' : 'safety.allFail', { count: unserved });
  if (servedAfterUs < 0) return t('safety.stillErrors');
  return t('safety.back', { seconds: servedAfterUs / 1_000_000 });
}
