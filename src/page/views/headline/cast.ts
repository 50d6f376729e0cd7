import { castOf, type Cast } from '../../../text/sentences/headline/Cast.ts';
import type { RunSession } from '../../store/session/session.ts';

/** Returns the names of the open run's nodes and shards, for the headline's sentences. */
export function currentCast(session: RunSession): Cast {
  return castOf(session.state.summary);
}
