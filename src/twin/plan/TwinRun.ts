import type { RunSetup } from '../../protocol/RunSetup.ts';
import type { TimedInput } from '../../protocol/WorldInput.ts';
import type { NodeRelease } from '../texts/versions/NodeRelease.ts';

export interface TwinRun {
  readonly setup: RunSetup;
  /** The inputs that reproduce the state in the texts, such as killing the nodes that are down. */
  readonly inputs: readonly TimedInput[];
  /** The time at which the twin has reached that state. */
  readonly atUs: number;
  /** Maps the addresses and service names in the texts to the nodes that represent them. */
  readonly places: readonly (readonly [address: string, node: string])[];
  /** The name of each node in the deployment files. The list is empty unless they list every node. */
  readonly labels: readonly string[];
  /** The release of each node, as far as the texts state it. */
  readonly releases: readonly (NodeRelease | undefined)[];
}
