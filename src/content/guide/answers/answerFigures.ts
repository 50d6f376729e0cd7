import type { Figure } from '../../../model/formats/figures/Figure.ts';
import { ELECTION_ANSWERS } from './electionAnswers.ts';
import { LOAD_ANSWERS } from './loadAnswers.ts';
import { PARTITION_ANSWERS } from './partitionAnswers.ts';
import { PERSISTENCE_ANSWERS } from './persistenceAnswers.ts';
import { QUORUM_ANSWERS } from './quorumAnswers.ts';
import { REPLICATION_ANSWERS } from './replicationAnswers.ts';
import { SENTINEL_ANSWERS } from './sentinelAnswers.ts';
import { SLOT_ANSWERS } from './slotAnswers.ts';

export const ANSWER_FIGURES: readonly Figure[] = [
  ...REPLICATION_ANSWERS,
  ...SENTINEL_ANSWERS,
  ...QUORUM_ANSWERS,
  ...PARTITION_ANSWERS,
  ...SLOT_ANSWERS,
  ...ELECTION_ANSWERS,
  ...PERSISTENCE_ANSWERS,
  ...LOAD_ANSWERS,
];

/** @returns undefined if the picture cannot show the answer, which then links to a run */
export function findAnswerFigure(answer: string): Figure | undefined {
  return ANSWER_FIGURES.find(({ name }) => name === `answer-${answer}`);
}
