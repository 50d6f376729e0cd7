/** A process that is to join a run, checked for its form; whether there is room for it, the engine knows. */
import type { ProcessAddInput } from '../../protocol/WorldInput.ts';
import type { Checker } from './Checker.ts';
import { checkHost, checkProcess } from './checkProcesses.ts';
import { keepWithin } from './keepWithin.ts';
import { NODES_MAX } from '../../protocol/limits.ts';

/** The engine refuses what a directive cannot be: it knows them. */
const LATER = (): null => null;

export function checkProcessAdd(
  check: Checker,
  given: Readonly<Record<string, unknown>>,
  nodeCount: number,
): ProcessAddInput {
  keepWithin(check, 'tooManyNodes', 'nodes', nodeCount + 1);
  const on = check.record(given['on'], 'on');
  return {
    type: 'process.add',
    process: checkProcess(check, given['process'], NODES_MAX, LATER),
    on:
      on['ip'] === undefined
        ? { node: check.whole(on['node'], 'on.node', 0, nodeCount - 1) }
        : checkHost(check, on),
  };
}
