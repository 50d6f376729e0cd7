/** The common interface of the two clusters that are compared. */
import type { Argv } from '../Family.ts';

/** A fault of one node. `restart` finds the node's files, `renew` an empty folder. */
export type Deed = 'kill' | 'restart' | 'renew' | 'pause' | 'resume';

export interface Side {
  /** Returns one raw reply per command. The node must be running. */
  ask(node: number, commands: readonly Argv[]): Promise<readonly string[]>;
  /** Resolves when the node has started or stopped. */
  do(deed: Deed, node: number): Promise<void>;
  /** nodes.conf as it is now. */
  savedConfig(node: number): string;
}
