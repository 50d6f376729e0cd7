/** The ledger looks once a second; whoever asks in between lets it look now, in a copy that nobody keeps. */
import type { World } from '../kernel/World.ts';
import { holders } from './copies.ts';
import { tellLosses } from './lossTally.ts';
import { lookAtFaults } from './reigns.ts';
import { auditPlaced, settlePlaced } from './settlePlaced.ts';
import { beginLook } from './slotGroups.ts';

/**
 * Judges the writes of programs, consoles and recorded traffic. It changes the world.
 *
 * @returns acknowledged writes that are lost, since the start
 */
export function judgeNow(copy: World): number {
  lookAtFaults(copy);
  const all = holders(copy);
  beginLook(copy, all);
  settlePlaced(copy, all);
  auditPlaced(copy, all);
  tellLosses(copy);
  return copy.ledger.lost;
}
