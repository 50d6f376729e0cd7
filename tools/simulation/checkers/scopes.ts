/** The runs that each checker can judge. A checker examines every run in its scope. */
import type { CheckerName } from '../RunPlan.ts';
import { WORKLOADS, type Feature, type RunFilter } from '../RunShape.ts';

const LARGE: readonly Feature[] = ['dozens', 'hundreds'];

/**
 * The page's evidence takes a write's status from the stored keys, and assumes one client machine,
 * prompt packets, correct clocks and nodes that answer every command.
 */
const PAGE: RunFilter = {
  workloads: ['traced'],
  without: [
    ...LARGE,
    'mistakes',
    'trees',
    'links',
    'machines',
    'disks',
    'tuning',
    'instances',
    'probes',
    'versions',
    'addresses',
    'sizes',
    'settled',
  ],
};

export const SCOPES: Readonly<Record<CheckerName, RunFilter>> = {
  invariants: {},
  // A file may be unreadable after a change of version, and a probe may restart a node for ever.
  // Once built, a typed deployment converges like any other.
  // Real clients keep their connections open, which would exceed the bounds on growth.
  convergence: {
    workloads: WORKLOADS.filter((one) => one !== 'external'),
    without: ['slowRetries', 'mistakes', 'versions', 'supervised', 'operations', 'typed'],
  },
  // A probing client would wait behind the requests of an overloaded server.
  availability: { workloads: ['traced', 'batches', 'strain', 'application', 'external'] },
  words: {
    workloads: ['traced', 'batches', 'strain'],
    without: [...LARGE, 'mistakes', 'instances', 'probes', 'versions'],
  },
  headline: PAGE,
  cards: PAGE,
  marks: { without: ['hundreds'] },
  gossip: { without: ['hundreds'] },
  slotMaps: { modes: ['cluster'], without: ['hundreds'] },
  timeline: PAGE,
  tabs: PAGE,
  dataTabs: {
    workloads: ['traced'],
    without: [...LARGE, 'mistakes', 'links', 'probes', 'versions'],
  },
  writes: { workloads: ['external'] },
  durability: {
    workloads: ['traced'],
    needs: ['disks'],
    without: [...LARGE, 'probes', 'versions'],
  },
  operations: { needs: ['operations'], without: ['probes', 'versions'] },
  load: { workloads: ['load', 'traffic'] },
  application: { workloads: ['application'] },
  remedies: { workloads: ['traced', 'external'], without: [...LARGE, 'sizes', 'links'] },
  terminals: { needs: ['lab'] },
};

export const CHECKER_NAMES = Object.keys(SCOPES) as readonly CheckerName[];
