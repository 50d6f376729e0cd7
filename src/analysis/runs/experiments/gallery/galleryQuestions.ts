/** The experiments of the gallery, as question files. `npm run gallery` stores their results. */
import { unwrapOrThrow } from '../../../../model/formats/InputError.ts';
import type { Question } from '../../../../model/formats/questions/Question.ts';
import {
  readQuestionFile,
  writeQuestionFile,
} from '../../../../model/formats/questions/questionFile.ts';

/** These clients only show when a shard serves them again. */
const FEW_COMMANDS = 'clients 1; rate 2; reads 0';

const FILES = {
  timeout: {
    settings: FEW_COMMANDS,
    factors: [{ setting: 'cluster-node-timeout', values: [1_000, 2_000, 5_000, 10_000, 15_000] }],
    cases: [{ faults: ['0 kill A'], metrics: ['longestOutageS'] }],
    seeds: 20,
  },
  availability: {
    settings: `cluster-node-timeout 15000; duration 24 h; ${FEW_COMMANDS}`,
    factors: [{ setting: 'replicas', values: [0, 1, 2] }],
    cases: [{ faults: ['fail machines every 6 h for 10 min'], metrics: ['availabilityPercent'] }],
    seeds: 10,
  },
  throughput: {
    settings:
      'server-size small; traffic even; clients 8; rate 40000; reads 90; keys 10000; duration 5 s',
    factors: [{ setting: 'masters', values: [3, 4, 6, 8, 10] }],
    cases: [{ faults: [], metrics: ['servedPerSecond'] }],
    seeds: 3,
  },
  gossip: {
    settings: `cluster-node-timeout 15000; duration 1 min; ${FEW_COMMANDS}`,
    factors: [{ setting: 'masters', values: [3, 10, 20, 35, 50] }],
    cases: [{ faults: [], metrics: ['busBytesPerSecond'] }],
    seeds: 5,
  },
  staleReads: {
    settings:
      'traffic even; clients 8; rate 1000; reads 90; keys 1000; read-from replicas; duration 20 s',
    factors: [{ setting: 'replication-delay', values: [0, 100, 250, 500, 1_000] }],
    cases: [{ faults: [], metrics: ['staleReadPercent'] }],
    seeds: 10,
  },
  pause: {
    settings: `cluster-node-timeout 5000; ${FEW_COMMANDS}`,
    factors: [{ setting: 'fault-length', values: [2, 4, 6, 7, 8, 9, 10] }],
    cases: [{ faults: ['0 pause A', '3 resume A'], metrics: ['unnecessaryFailovers'] }],
    seeds: 20,
  },
  secondFailure: {
    settings: `cluster-node-timeout 1000; ${FEW_COMMANDS}`,
    factors: [{ setting: 'masters', values: [3, 5, 10] }],
    cases: [{ faults: ['0 kill any node', '10 kill any node'], metrics: ['unrecoveredRuns'] }],
    seeds: 300,
  },
  jepsen: {
    settings:
      'mode sentinel; masters 1; replicas 4; sentinels 5; quorum 3; down-after-milliseconds 5000; parallel-syncs 4; instances 2; clients 2; rate 50; reads 0',
    factors: [
      { setting: 'fault-length', values: [3, 10, 20, 30] },
      { setting: 'min-replicas-to-write', values: [0, 2] },
    ],
    cases: [
      { faults: ['0 cut A, A/1, S1, S2, client 1 from all', '30 heal'], metrics: ['lostWrites'] },
    ],
    seeds: 10,
  },
} as const;

export type GalleryName = keyof typeof FILES;
export const GALLERY_NAMES = Object.keys(FILES) as readonly GalleryName[];

export function galleryQuestion(name: GalleryName): Question {
  return unwrapOrThrow(readQuestionFile(JSON.stringify({ question: 1, ...FILES[name] })));
}

/** Finds the gallery's experiment that differs from a question at most in its number of seeds. */
export function galleryNameOf(question: Question): GalleryName | undefined {
  const textOf = (one: Question): string => writeQuestionFile({ ...one, seeds: 1 });
  return GALLERY_NAMES.find(
    (one) =>
      FILES[one].settings === question.settings &&
      textOf(galleryQuestion(one)) === textOf(question),
  );
}
