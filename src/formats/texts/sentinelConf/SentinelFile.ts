/** The parts of somebody's sentinel.conf that a run takes. Addresses are `ip port`, as they stand there. */
import type { RunSetup } from '../../../protocol/RunSetup.ts';

type Directives = RunSetup['config'];

export interface SentinelFile {
  /** The Sentinel's whose file it was; null = it never ran. */
  readonly id: string | null;
  /** Lines about the Sentinel itself. */
  readonly own: Directives;
  readonly masters: readonly FileMaster[];
}

export interface FileMaster {
  readonly name: string;
  readonly address: string;
  readonly quorum: number;
  /** Other lines that name it, without addresses. */
  readonly options: Directives;
  /** Addresses of its replicas; none = the Sentinel had not met any. */
  readonly replicas: readonly string[];
  /** IDs of the other Sentinels that watch it. */
  readonly peers: readonly string[];
}
