/** The tests of Valkey 9.1.0 that cannot pass, by what they need. Any other failure counts as failed. */
import type { SetAside } from '../results.ts';

const PATTERNS: Readonly<Record<string, readonly RegExp[]>> = {
  CLUSTERSCAN: [/^clusterscan: /],
  'CLUSTER FLUSHSLOT': [/^cluster-flush-slot: /],
  'cluster-announce-client-*': [/^announce-client-(ip|ports): Set cluster announced/],
  'keys left by a test of several databases': [
    // The test before these stops at SELECT 15, and leaves three keys on node 2.
    /^cluster-migrateslots: .*\(slot 0 from node 0 to 2\) - [A-Z]+ command .*Expected '(3'|.*6ZJ.:key)/,
  ],
  'several databases': [/^multidb: /, /DB index is out of range/, /database permissions$/],
  'real disk': [
    /adapter: refused to run (cp|mkdir)/,
    /couldn't (open|read file) "\S+\.conf"/,
    /^availability-zone: .*not persisted to nodes\.conf/,
    /^03-runtime-reconf: Sentinel Set with other error situations/,
    /argument 'dir'\) - No such file/,
  ],
  'raw bus socket': [/^packet: .*adapter: refused socket/],
};

export const SET_ASIDE: readonly SetAside[] = Object.entries(PATTERNS).flatMap(
  ([cause, patterns]) => patterns.map((pattern) => ({ cause, pattern })),
);
