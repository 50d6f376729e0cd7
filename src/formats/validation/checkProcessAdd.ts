/**
 * Validates the shape of a `process.add` input. The engine checks whether the process can actually
 * be added.
 */
import type { ProcessAddInput } from '../../protocol/WorldInput.ts';
import type { Checker } from './Checker.ts';
import { checkHost, checkProcess } from './checkProcesses.ts';
import { keepWithin } from './keepWithin.ts';
import { NODES_MAX } from '../../protocol/limits.ts';

/**
 * A directive validator that accepts everything, because the engine validates the directives later.
 */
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
