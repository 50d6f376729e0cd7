import { translateCode } from '../i18n/useT.ts';

/** Returns a run's scenario name, without the hyphenated index of its switch option. */
export function scenarioOf(run: string): string {
  return run.split('-')[0] ?? run;
}

export function scenarioTitle(run: string): string {
  const name = scenarioOf(run);
  return translateCode(`topbar.scenario_${name}`, {}, name);
}
