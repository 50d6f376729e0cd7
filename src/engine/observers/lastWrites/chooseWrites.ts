/** Chooses the few writes of a long history that a node's card has room for. */
import { Lineage } from '../../ledger/Lineage.ts';
import type { WriteLog } from '../../ledger/WriteLog.ts';

export interface ChosenWrite {
  readonly serial: number;
  readonly followsGap: boolean;
}

export interface Choice {
  /** The history, as the positions in the write log at which it ends and after which it begins. */
  readonly tip: number;
  readonly after: number;
  /** The number of cells, counting each gap as one. */
  readonly room: number;
  /** Acknowledged writes to show if the history contains them, most important first. */
  readonly wanted: readonly number[];
}

/** The newest write comes first, then the wanted writes, and then the other recent ones. */
export function chooseWrites(log: WriteLog, choice: Choice): readonly ChosenWrite[] {
  const { tip, after, room, wanted } = choice;
  const newest = new Lineage(log, tip, after).newestAcked(room);
  const contained = wanted.filter((serial) => serial > after && log.holds(tip, serial));
  const previous = new Map<number, number | undefined>();
  let chosen: readonly ChosenWrite[] = [];
  for (const candidate of new Set([...newest.slice(0, 1), ...contained, ...newest])) {
    previous.set(candidate, new Lineage(log, candidate, after).newestAcked(2)[1]);
    const serials = [...chosen.map(({ serial }) => serial), candidate].toSorted((a, b) => a - b);
    const more = serials.map((serial, at) => ({
      serial,
      followsGap: at > 0 && previous.get(serial) !== serials[at - 1],
    }));
    if (more.length + more.filter(({ followsGap }) => followsGap).length <= room) chosen = more;
  }
  return chosen;
}
