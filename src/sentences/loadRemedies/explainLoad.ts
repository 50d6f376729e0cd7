/** EXPLAIN's causes and advice for the problems that the workload causes. */
import { factsOfSituation } from '../../analysis/headline/currentProblems.ts';
import { loadCause } from '../../analysis/headline/loadCause.ts';
import { slotlessMaster } from '../../analysis/headline/problemStatements.ts';
import type { Situation } from '../../analysis/headline/Situation.ts';
import type { T } from '../../i18n/translate.ts';
import type { LoadProblem } from '../../protocol/Load.ts';
import type { RunSummary } from '../../protocol/Summary.ts';
import { castOf } from '../headline/Cast.ts';
import { describeLoadProblem, describeLoadReason } from '../headline/loadWords.ts';
import { joinSentences } from '../joinSentences.ts';

interface ExplainedLoad {
  readonly code: string;
  readonly severity: 'error' | 'warning';
  readonly title: string;
  readonly detail: string;
  readonly fix: string;
}

export function explainLoad(summary: RunSummary, t: T): readonly ExplainedLoad[] {
  const cast = castOf(summary);
  return summary.load.problems.map((problem) => {
    const [node = -1] = problem.nodes;
    const code = loadCause(problem);
    return {
      code,
      severity: isHarmful(problem) ? 'error' : 'warning',
      title: describeLoadProblem(problem, cast, t),
      detail: describeLoadReason(problem, t),
      fix: t(`loadRemedies.fix_${code}`, {
        node: cast.nameOf(node),
        address: addressOf(summary, node),
      }),
    };
  });
}

function isHarmful(problem: LoadProblem): boolean {
  return problem.kind === 'slow'
    ? problem.isSaturated
    : ['overload', 'full', 'pool'].includes(problem.kind);
}

/** A master without slots is unused capacity, unless it has lost them in a failure. */
export function adviseRebalance(situation: Situation, t: T): readonly string[] {
  const { summary, nodes } = situation;
  const idle = slotlessMaster(factsOfSituation(situation));
  if (idle?.kind !== 'slotless' || nodes[idle.node]?.isClusterOk !== true) return [];
  if (summary.causes.length + summary.availability.writes.length > 0) return [];
  const advice = t('loadRemedies.fix_unevenSlots', { address: addressOf(summary, idle.node) });
  return [
    joinSentences([t('headline.slotless', { name: castOf(summary).nameOf(idle.node) }), advice]),
  ];
}

function addressOf({ nodes }: RunSummary, node: number): string {
  return `${nodes[node]?.ip}:${nodes[node]?.port}`;
}
