/**
 * Lists disagreements between nodes: a running node whose peers see it differently than it sees
 * itself, or a stopped node that is not marked FAIL. Most are temporary. Some persist, such as a
 * node that only some peers have forgotten or a slot that only one node has unassigned.
 */
import { lineText, type Line, type Table } from './Table.ts';

/** @param tables each node's view of the cluster, or null if the node is not running */
export function openMatters(tables: readonly (Table | null)[]): ReadonlySet<string> {
  const running = tables.filter((table) => table !== null);
  const own = new Map(running.map((table) => [myself(table).id, table]));
  return new Set(
    running.flatMap((observer) =>
      observer.lines
        .map((line) => matterOf(observer, line, own.get(line.id)))
        .filter((matter) => matter !== null),
    ),
  );
}

export function myself({ lines }: Table): Line {
  return lines.find(({ flags }) => flags.includes('myself')) as Line;
}

/**
 * Whether a replica sees its master as FAIL, in which case it keeps running elections until it
 * wins.
 */
export function isElecting(table: Table): boolean {
  const { master } = myself(table);
  const found = table.lines.find(({ id }) => id === master);
  return found !== undefined && found.flags.includes('fail') && found.slots !== '';
}

/** Returns null if the observer and the subject agree. */
function matterOf(observer: Table, line: Line, subject: Table | undefined): string | null {
  const about = `${myself(observer).id}: ${lineText(line)}`;
  if (subject === undefined)
    return line.flags.includes('fail') && !isElecting(observer) ? null : about;
  const [seen, own] = [viewOf(observer, line), viewOf(subject, myself(subject))];
  const isFlagged = line.flags.some((flag) => /fail|handshake|noaddr/.test(flag));
  return line.isLinked && !isFlagged && seen === own ? null : `${about} / ${own}`;
}

/** The fields of a node's entry on which an observer and the node itself should agree. */
function viewOf({ lines, info }: Table, { master, epoch, slots }: Line): string {
  const known = lines.map(({ id }) => id).toSorted();
  return [master, epoch, slots, info['cluster_current_epoch'], info['cluster_state'], known].join();
}
