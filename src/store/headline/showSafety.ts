import { coverSide } from '../layout.ts';
import { requestResilienceReport } from './requestResilienceReport.ts';

/** Opens the resilience check panel, which analyses the current state of the run. */
export function showSafety(): void {
  void requestResilienceReport();
  coverSide('safety');
}
