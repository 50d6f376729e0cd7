/** Turns the result of the resilience check into findings, and into the table of failures. */
import type { T } from '../../i18n/translate.ts';
import type { ResilienceReport } from '../../protocol/ResilienceReport.ts';
import {
  describeFix,
  describeObstacles,
  describeRisk,
  describeRow,
  describeWarning,
  singlePointsOfFailure,
} from '../../sentences/safety/resilienceWords.ts';
import type { Failure, Finding } from './CheckReport.ts';

type NameOf = (node: number) => string;

export function resilienceFindings(
  report: ResilienceReport,
  nameOf: NameOf,
  t: T,
): readonly Finding[] {
  const { risks, masters, untried } = report;
  const singlePoints = singlePointsOfFailure(report).map((failure): Finding => ({
    severity: 'error',
    title: describeWarning(failure, masters, nameOf, t),
    detail: [
      describeObstacles(failure, nameOf, t),
      'newlyLost' in failure ? describeRisk(failure, t) : `${t('safety.byCount')}.`,
    ]
      .join(' ')
      .trim(),
    fix: failure.fix === null ? '' : describeFix(failure.fix, nameOf, t),
  }));
  const unrecovered = risks
    .filter(({ unserved, servedAfterUs }) => unserved === 0 && servedAfterUs < 0)
    .map((risk) => warning(`${describeRow(risk.place, nameOf, t)}: ${describeRisk(risk, t)}`));
  const untested = warning(
    `Some failures (${untried}) have no verdict.`,
    'The deployment is too large to simulate each failure, and counting its nodes is not reliable while a node is down, a replica is syncing or a slot has no owner.',
  );
  return [...singlePoints, ...unrecovered, ...(untried > 0 ? [untested] : [])];
}

function warning(title: string, detail = ''): Finding {
  return { severity: 'warning', title, detail, fix: '' };
}

export function failuresOf(
  { risks, counted }: ResilienceReport,
  nameOf: NameOf,
  t: T,
): readonly Failure[] {
  return [...risks, ...counted]
    .toSorted((a, b) => b.unserved - a.unserved)
    .map((failure) => {
      const { place, unserved } = failure;
      const risk = risks.find((one) => one === failure);
      const isBack = risk !== undefined && unserved === 0 && risk.servedAfterUs >= 0;
      return {
        kind: place.kind,
        title: describeRow(place, nameOf, t),
        nodes: place.nodes.map(nameOf),
        isSinglePoint: unserved > 0,
        isSimulated: risk !== undefined,
        downtimeSeconds: isBack ? risk.outageUs / 1_000_000 : null,
        lostWrites: risk?.newlyLost ?? null,
        writesAtRisk: risk?.newlyAtRisk ?? null,
      };
    });
}
