/** Sorts the single points of failure by their cause, and describes each cause. */
import { SLOT_COUNT } from '../../base/slotCount.ts';
import type { T } from '../../i18n/translate.ts';
import type {
  Change,
  DomainFailure,
  DomainFailureResult,
  Fix,
  ResilienceReport,
} from '../../protocol/ResilienceReport.ts';
import { describeNodes } from '../../sentences/diagnosis/diagnosisWords.ts';
import {
  describeObstacles,
  describeRisk,
  describeWarning,
  singlePointsOfFailure,
} from '../../sentences/safety/resilienceWords.ts';
import type { Words } from './findings.ts';

type AnyFailure = DomainFailure | DomainFailureResult;
type NameOf = (node: number) => string;

export interface Cause {
  /** The kind of finding, such as `noReplica` or `oneMachine`. */
  readonly code: string;
  /** Whether each failure hits one node or one pod, so that no placement could avoid it. */
  readonly isSingle: boolean;
  /** The failures with this cause, worst first. */
  readonly failures: readonly [AnyFailure, ...AnyFailure[]];
}

function kindsOf({ obstacles }: DomainFailure): readonly string[] {
  return [...new Set(obstacles.map(({ kind }) => kind))];
}

/** A machine or a site is no further cause if one of its nodes stops writes for the same reasons. */
export function causesOf(
  report: ResilienceReport,
  isSingle: (failure: DomainFailure) => boolean,
): readonly Cause[] {
  const all = singlePointsOfFailure(report);
  const explains = (inner: DomainFailure, outer: DomainFailure): boolean =>
    inner.place.nodes.length < outer.place.nodes.length &&
    inner.place.nodes.every((node) => outer.place.nodes.includes(node)) &&
    (isSingle(outer) ||
      (isSingle(inner) && kindsOf(outer).every((kind) => kindsOf(inner).includes(kind))));
  const causes = new Map<string, Cause>();
  for (const failure of all.filter((outer) => !all.some((inner) => explains(inner, outer)))) {
    const { kind, name } = failure.place;
    const code = isSingle(failure)
      ? (kindsOf(failure)[0] ?? 'singlePoint')
      : kind === 'site'
        ? 'oneSite'
        : 'oneMachine';
    const key = isSingle(failure) ? '' : `${kind} ${name}`;
    const { failures, code: first = code } = causes.get(key) ?? {};
    causes.set(key, {
      code: first,
      isSingle: isSingle(failure),
      failures: failures ? [...failures, failure] : [failure],
    });
  }
  return [...causes.values()];
}

/** @param machine the name to use for the failed machine */
export function describeCause(
  { isSingle, failures }: Cause,
  masters: number,
  nameOf: NameOf,
  t: T,
  machine?: string,
): Words {
  const [worst] = failures;
  // A pod is named by its first node.
  const inOrder = failures.toSorted((a, b) => (a.place.nodes[0] ?? 0) - (b.place.nodes[0] ?? 0));
  const nodes = inOrder.flatMap(({ place }) => place.nodes.slice(0, 1));
  const place = isSingle
    ? ({ ...worst.place, kind: 'node', nodes } as const)
    : { ...worst.place, name: machine ?? worst.place.name };
  const outcome = worst.unserved < SLOT_COUNT ? 'writes to its keys fail' : t('safety.thenAllFail');
  return {
    severity: 'error',
    title:
      failures.length === 1
        ? describeWarning({ ...worst, place }, masters, nameOf, t)
        : `Each of ${describeNodes(nodes, nameOf, t)} is a single point of failure. If one fails, ${outcome}.`,
    detail: describeEffect(
      { ...worst, obstacles: inOrder.flatMap(({ obstacles }) => obstacles) },
      nameOf,
      t,
    ),
  };
}

export function describeEffect(failure: AnyFailure, nameOf: NameOf, t: T): string {
  const effect = 'newlyLost' in failure ? describeRisk(failure, t) : `${t('safety.byCount')}.`;
  return `${describeObstacles(failure, nameOf, t)} ${effect}`.trim();
}

/** Joins the fixes of failures with one cause. Each was tested against its own failure, and the longest outage counts. */
export function joinedFix(fixes: readonly (Fix | null)[]): Fix | null {
  const changes = new Map<string, Change>();
  for (const change of fixes.flatMap((fix) => fix?.changes ?? [])) {
    const key = change.kind === 'command' ? change.argv.join(' ') : change.kind;
    const known = changes.get(key);
    const earlier = known && 'nodes' in known ? known.nodes : [];
    changes.set(
      key,
      'nodes' in change
        ? {
            ...change,
            nodes: [...new Set([...earlier, ...change.nodes])].toSorted((a, b) => a - b),
          }
        : change,
    );
  }
  const outagesUs = fixes.flatMap((fix) => fix?.outageUs ?? []);
  const outageUs = outagesUs.length < fixes.length ? null : Math.max(...outagesUs);
  return changes.size === 0 ? null : { changes: [...changes.values()], outageUs };
}
