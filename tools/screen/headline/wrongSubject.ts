/** Checks whom the headline's sentence about lost writes, or about writes at risk, is about. */
import type { Deployment } from '../evidence/Deployment.ts';
import type { Acknowledgement } from '../evidence/StoredWrites.ts';
import { keySlotOf } from '../../../src/simulator/engine/index.ts';
import { firstOf, unless, type Verdict } from '../Judgement.ts';
import type { Evidence } from './StatementClaim.ts';

const UNSAFE =
  /([\d,]+) (?:more )?acknowledged writes? (?:to (.*?) )?(?:(?:was|were) (lost)|(?:is|are) at risk)/;

/**
 * A reader takes the writes for those of the shards that their sentence names or, if it names none, of
 * the nodes that the headline has named before it.
 *
 * @param text the headline in English
 */
export function wrongSubject(text: string, { run, now }: Evidence): Verdict {
  const match = UNSAFE.exec(text);
  if (match === null || now.shards.length < 2) return null;
  const [, count = '', named, lost] = match;
  const status = lost === undefined ? 'atRisk' : 'lost';
  const nodes = nodesIn(named ?? text.slice(0, match.index), now);
  if (nodes.length === 0) return null;
  const isOf = (node: number, write: Acknowledgement): boolean =>
    [write.shard, write.acceptedIn, now.shardOfSlot(keySlotOf(write.key))].some((shard) =>
      shardsOf(node, now).includes(shard),
    );
  const mostOf = (some: readonly number[]): number =>
    run.writes.count(
      status,
      run.acknowledged.filter((write) => some.some((node) => isOf(node, write))),
    ).most;
  return firstOf([
    unless(
      Number(count.replaceAll(',', '')) <= mostOf(nodes),
      `at most ${mostOf(nodes)} of them concern ${nodes.map((node) => now.nameOf(node)).join()}`,
    ),
    ...(named === undefined ? [] : nodes).map((node) =>
      unless(mostOf([node]) > 0, `none of them concerns ${now.nameOf(node)}`),
    ),
  ]);
}

/** A shard has the name of its first master. */
function nodesIn(text: string, now: Deployment): readonly number[] {
  const words = text.replace(/^A (?=network|partition)/, '').split(/[\s,;()]+|\.(?= |$)/);
  return words.map((word) => now.nodeNamed(word)).filter((node) => node >= 0);
}

/** The shard in which a node started, and those whose slots it or its master serves now. */
function shardsOf(node: number, now: Deployment): readonly number[] {
  const masters = [node, now.latest(node).masterOf(node)];
  const served = now.shards.filter((shard) =>
    now.currentMasters(shard).some((master) => masters.includes(master)),
  );
  return [now.homeOf(node), ...served];
}
