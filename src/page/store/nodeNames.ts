/** The names of the run's nodes. */
import { nameAt } from '../../model/protocol/deployment.ts';
import type { NodeSummary } from '../../model/protocol/Summary.ts';
import type { RunSession } from './session/session.ts';
import { perRun } from './session/scoped.ts';
import { useRun, useSession } from './session/context.ts';

type NameOf = (node: number) => string;

/**
 * Returns the name lookup function. Its identity changes only when a node joins or another run is
 * opened.
 */
export function useNameOf(): NameOf {
  const session = useSession();
  return useRun(() => namesOf(session));
}

/**
 * The non-reactive form of `useNameOf`, for code outside components and for components that
 * re-render anyway.
 */
export function nameOf(session: RunSession, node: number): string {
  return namesOf(session)(node);
}

const knownOf = perRun((): { cards: readonly NodeSummary[]; nameOf: NameOf } => ({
  cards: [],
  nameOf: namesIn([]),
}));

export function namesOf(session: RunSession): NameOf {
  const cards = session.state.summary?.nodes ?? [];
  if (cards === knownOf(session).cards) return knownOf(session).nameOf;
  const { length } = knownOf(session).cards;
  if (
    cards.length !== length ||
    cards.some(({ name }, at) => name !== knownOf(session).cards[at]?.name)
  )
    knownOf(session).nameOf = namesIn(cards);
  knownOf(session).cards = cards;
  return knownOf(session).nameOf;
}

function namesIn(cards: readonly NodeSummary[]): NameOf {
  return (node) => nameAt(cards, node);
}
