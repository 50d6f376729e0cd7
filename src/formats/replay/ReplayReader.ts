import type { ReplayCommand } from '../../protocol/RunSetup.ts';

/** A fault of a line, or of the file as a whole. */
export type ReplayFault =
  | 'quotes'
  | 'notMonitor'
  | 'notCommand'
  | 'noCommand'
  | 'notText'
  | 'shell'
  | 'empty'
  | 'tooLarge'
  | 'tooLong'
  | 'tooMany'
  | 'tooLate'
  | 'timeBack'
  | 'serverFile';

/** Parts that were read otherwise than they stand there; `databases`: only towards a Cluster. */
export type ReplayRemark = 'torn' | 'scripts' | 'databases';

/** Reads one kind of file, line by line. */
export interface ReplayReader {
  readonly commands: readonly ReplayCommand[];
  readonly clients: number;
  readonly remarks: ReadonlySet<ReplayRemark>;
  /** @param isLast no other line with text follows */
  read(line: string, isLast: boolean): ReplayFault | null;
}
