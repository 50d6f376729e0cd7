import { coverSide } from '../layout.ts';
import { canRunWhatIfs } from '../link/requestWhatIfs.ts';
import { requestResilienceReport } from './requestResilienceReport.ts';

/** Opens the resilience check panel, which analyses the current state of the run. */
export function showSafety(): void {
  if (!canRunWhatIfs(true)) return;
  void requestResilienceReport();
  coverSide('safety');
}
