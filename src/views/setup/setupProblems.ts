/** Finds the errors in a form, and the things that a run of it could not do: both are said before it starts. */
import { drownsInGossip } from '../../base/drownsInGossip.ts';
import { NODES_MAX } from '../../protocol/limits.ts';
import { isNumberIn } from '../../ui/isNumberIn.ts';
import { configRows, type Directive } from './configRows.ts';
import { rowsOf, type SetupForm } from './setupForm.ts';
import {
  NETWORK_ROWS,
  START_ROWS,
  WORKLOAD_ROWS,
  type NumberName,
  type NumberRow,
} from './setupRows.ts';
import { clusterSize } from './setupStart.ts';

export interface FormProblem extends Omit<NumberRow, 'name'> {
  /** `nodes`: all counts together. */
  readonly name: NumberName | Directive | 'nodes';
}

/** Every number on show that is not one, or not in its range. */
export function findProblems(form: SetupForm): readonly FormProblem[] {
  const { mode, numbers, config } = form;
  const rows: readonly NumberRow[] = [
    ...rowsOf(form),
    ...NETWORK_ROWS,
    ...WORKLOAD_ROWS,
    ...START_ROWS,
  ];
  const problems: readonly FormProblem[] = [
    ...rows.filter(
      ({ name, min, max, decimals }) => !isNumberIn(numbers[name], min, max, decimals),
    ),
    ...configRows(mode)
      .filter(
        ({ kind, directive, min, max }) =>
          kind === 'number' && !isNumberIn(config[directive] ?? '', min, max),
      )
      .map(({ directive, min, max }) => ({ name: directive, min, max })),
  ];
  const isTooLarge = problems.length === 0 && mode === 'cluster' && clusterSize(form) > NODES_MAX;
  return isTooLarge ? [{ name: 'nodes', min: 1, max: NODES_MAX }] : problems;
}

export type SetupWarning =
  | 'warnOne'
  | 'warnTwo'
  | 'warnNoReplicas'
  | 'warnSmallTimeout'
  | 'warnGossip'
  | 'warnOneSentinel'
  | 'warnTwoSentinels'
  | 'warnEvenSentinels'
  | 'warnQuorumAbove'
  | 'warnQuorumOne'
  | 'warnShortDownAfter';

/** The things that such a deployment cannot do. */
export function warningsOf(form: SetupForm): readonly SetupWarning[] {
  const { mode, numbers } = form;
  const warnings: readonly (readonly [SetupWarning, boolean])[] = [
    ...(mode === 'cluster' ? clusterWarnings(form) : []),
    ...(mode === 'sentinel' ? sentinelWarnings(form) : []),
    ['warnNoReplicas', (mode === 'cluster' ? numbers.replicas : numbers.copies).trim() === '0'],
  ];
  return warnings.filter(([, isSo]) => isSo).map(([warning]) => warning);
}

type Judged = readonly (readonly [SetupWarning, boolean])[];

function clusterWarnings(form: SetupForm): Judged {
  const { numbers, config } = form;
  const timeoutMs = Number(config['cluster-node-timeout']);
  const masters = Number(numbers.masters);
  return [
    ['warnOne', masters === 1],
    ['warnTwo', masters === 2],
    ['warnSmallTimeout', timeoutMs < 500],
    ['warnGossip', drownsInGossip(clusterSize(form), timeoutMs)],
  ];
}

/** A majority of all that were ever known elects; the quorum only says that the master is down. */
function sentinelWarnings({ numbers }: SetupForm): Judged {
  const count = Number(numbers.sentinels);
  const quorum = Number(numbers.quorum);
  return [
    ['warnOneSentinel', count === 1],
    ['warnTwoSentinels', count === 2],
    ['warnEvenSentinels', count > 2 && count % 2 === 0],
    ['warnQuorumAbove', count > 0 && quorum > count],
    ['warnQuorumOne', count > 1 && quorum === 1],
    ['warnShortDownAfter', Number(numbers.downAfter) < 1_000],
  ];
}

/** Votes that an election takes, and how many Sentinels may die before there are too few. */
export function votesOf({ numbers }: SetupForm): {
  readonly needed: number;
  readonly spare: number;
} {
  const count = Number(numbers.sentinels);
  const needed = Math.max(Math.floor(count / 2) + 1, Number(numbers.quorum));
  return { needed, spare: Math.max(0, count - needed) };
}
