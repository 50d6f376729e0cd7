import { LocalHost } from './LocalHost.ts';
import { SideHost } from '../../../src/page/store/compare/SideHost.ts';

/** Connects to a new host in this thread. */
export function localRun(): SideHost {
  return new SideHost(new LocalHost());
}
