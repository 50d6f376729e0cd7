import { sayCode } from '../i18n/useT.ts';

/** The scenario that a run belongs to: where a switch was set, its place follows a hyphen. */
export function scenarioOf(run: string): string {
  return run.split('-')[0] ?? run;
}

export function sayScenario(run: string): string {
  const name = scenarioOf(run);
  return sayCode(`topbar.scenario_${name}`, {}, name);
}
