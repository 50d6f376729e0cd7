/** The titles that tell saved runs apart. */
import type { SavedRun } from '../../../store/saved/SavedRun.ts';
import type { UserAction } from '../../../store/undo/userActions.ts';
import { scenarioTitle } from '../../shared/labels/scenarioTitle.ts';
import type { T } from '../../shared/language/useT.ts';
import { nameAction } from '../../shared/undo/nameAction.ts';

const NAMED_ACTIONS_MAX = 3;

export function runTitle({ name, scenario, description }: SavedRun): string {
  return name || [scenarioTitle(scenario), description].filter(Boolean).join(' · ');
}

/** Describes a run by its size and the user's first actions. It quotes no command, which may hold a password. */
export function describeRun(
  actions: readonly UserAction[],
  nodes: readonly { readonly name: string }[],
  t: T,
): string {
  const names = new Set(actions.map(({ inputs }) => nameAction(inputs, nodes, t)));
  const first = [...names].slice(0, NAMED_ACTIONS_MAX);
  return [
    t('savedRuns.nodes', { count: nodes.length }),
    ...first,
    ...(actions.length > first.length ? [t('savedRuns.actions', { total: actions.length })] : []),
  ].join(' · ');
}
