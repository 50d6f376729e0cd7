import { OFFERED } from '../scenarios/offered.ts';
import { ScenarioLine as Line } from '../views/topbar/ScenarioLine.tsx';

/** The bar's line about the open scenario; the first picture does without. */
export function ScenarioLine() {
  return <Line groups={OFFERED} />;
}
