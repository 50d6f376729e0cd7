/** Requests the tests of the remedies for the workload's problem, and applies a remedy. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { loadCause } from '../../analysis/headline/loadCause.ts';
import type { LoadRemedy } from '../../protocol/LoadRemedy.ts';
import { askHost } from '../link/link.ts';
import { addShard, startOperation } from '../operations.ts';
import { historyKeyOf, inputsOfBranch, useRun, type RunState } from '../run.ts';
import { applyRemedy } from './applyRemedy.ts';

/** No test starts while the user is still dragging a slider. */
const DEBOUNCE_MS = 300;
/** The servers' measurements need this long to show the effect of an input. */
const SETTLING_US = 2_500_000;

interface Tested {
  readonly key: string;
  readonly remedies: readonly LoadRemedy[] | 'testing';
}

const UNTESTED: Tested = { key: '', remedies: [] };
const testedStore = createStore<Tested>()(() => UNTESTED);

/** Identifies the problem and the inputs that led to it. It is empty if there is nothing to test. */
function problemKeyOf(run: RunState): string {
  const problem = run.summary?.load.problems[0];
  const { nowUs, seeking, playing } = run.transport;
  if (problem === undefined || run.isLive || seeking) return '';
  const inputs = inputsOfBranch();
  const last = inputs.findLastIndex(({ atUs }) => atUs <= nowUs);
  const ageUs = nowUs - (inputs[last]?.atUs ?? 0);
  if (playing && ageUs < SETTLING_US) return '';
  return [historyKeyOf(run), last, problem.kind, loadCause(problem)].join();
}

/** Keeps the results up to date while the calling component is mounted. */
export function useLoadTests(): void {
  const key = useRun(problemKeyOf);
  useEffect(() => {
    if (key === '') return undefined;
    let isWanted = true;
    const timer = setTimeout(() => {
      testedStore.setState({ key, remedies: 'testing' });
      void askHost('load.remedies', { isWanted }).then((answer) => {
        if (isWanted) testedStore.setState({ key, remedies: answer.ok ? answer.value : [] });
      });
    }, DEBOUNCE_MS);
    return () => {
      isWanted = false;
      clearTimeout(timer);
      if (testedStore.getState().remedies === 'testing')
        void askHost('load.remedies', { isWanted });
      testedStore.setState(UNTESTED);
    };
  }, [key]);
}

export function useLoadRemedies(): Tested['remedies'] {
  const key = useRun(problemKeyOf);
  return useStore(testedStore, (tested) => (tested.key === key ? tested : UNTESTED).remedies);
}

export function applyLoadRemedy({ kind, inputs }: LoadRemedy): void {
  if (kind === 'addShard') void addShard();
  else if (kind === 'rebalance') void startOperation({ kind });
  else void applyRemedy({ inputs });
}
