/**
 * The ledger counts; who wants to know which writes of programs outside are lost listens to the sink's `writes`. There
 * each is named when it is acknowledged, and each loss says which part of a replication history it covers.
 */
import type { NamedWrite, WritePlace } from '../../protocol/WriteNews.ts';
import type { World } from '../kernel/World.ts';
import { keyPositions } from '../server/commandKeys.ts';
import type { Call } from '../server/CommandSpec.ts';
import { commandOf } from '../server/dispatch.ts';
import type { Extent } from './lineage.ts';
import type { LossReason } from './lossReason.ts';

/** The write or the script that is being executed, or the writes of the transaction. */
export function nameWrites({ server, client, argv }: Call, key: string): readonly NamedWrite[] {
  if (client.multi === null || argv.length > 1) return [{ key, argv }];
  return client.multi.commands.flatMap((queued) => {
    const spec = commandOf(server, queued.argv);
    if ('error' in spec || !spec.flags.includes('write')) return [];
    return [
      { key: queued.argv[keyPositions(spec, queued.argv)[0] ?? -1] ?? '', argv: queued.argv },
    ];
  });
}

export function tellAcked(
  world: World,
  place: WritePlace & { readonly process: number },
  writes: readonly NamedWrite[],
): void {
  const { history, offset, atMs, process: node } = place;
  world.trace.writes?.push({ kind: 'acked', history, offset, atMs, node, writes });
}

export function tellLost(
  world: World,
  { history, offset, atMs }: WritePlace,
  reason: LossReason,
): void {
  if (reason === 'evicted') return;
  world.trace.writes?.push({ kind: 'lost', history, offset, atMs, reason });
}

interface Second {
  readonly history: string;
  readonly lastOffset: number;
  readonly lastMs: number;
}

/** The last argument is the part of their history that is still there. */
export function tellSecondLost(
  world: World,
  { history, lastOffset: offset, lastMs: atMs }: Second,
  reason: LossReason,
  { upTo, untilMs }: Extent = { upTo: -1, untilMs: -1 },
): void {
  if (reason === 'evicted') return;
  world.trace.writes?.push({ kind: 'secondLost', history, offset, atMs, reason, upTo, untilMs });
}
