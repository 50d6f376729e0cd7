import { SCENARIO_GROUPS } from '../../scenarios/scenarioGroups.ts';
import { ScenarioLine as Line } from '../../views/topbar/ScenarioLine.tsx';

/** The top bar's description of the open scenario. It is loaded after the first paint. */
export function ScenarioLine() {
  return <Line groups={SCENARIO_GROUPS} />;
}
