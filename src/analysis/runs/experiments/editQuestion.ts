/**
 * Edits to an experiment's definition (`Question`) that must change several fields together to keep
 * it consistent.
 */
import { nodesBySite } from '../../../model/formats/setup/sites.ts';
import type { Question } from '../../../model/formats/questions/Question.ts';
import { findSetting, splitSettings } from '../../../model/formats/settings/Setting.ts';
import { nameAt } from '../../../model/protocol/deployment.ts';
import { withGiven } from './withGiven.ts';
import { deployedBy } from './builtInQuestions.ts';
import { isPlacementSetting } from '../../../model/formats/settings/withSites.ts';

/**
 * Removes a fault scenario and its requirements, and updates the scenario indices in the remaining
 * requirements.
 */
export function withoutCase(question: Question, index: number): Question {
  const cases = question.cases.toSpliced(index, 1);
  const requirements = question.requirements
    .filter((demand) => demand.case !== index && cases.length > 0)
    .map((demand) =>
      (demand.case ?? -1) > index ? { ...demand, case: (demand.case ?? 0) - 1 } : demand,
    );
  return { ...question, cases, requirements };
}

/** Sets the number of sites and redistributes the nodes. */
export function withSiteCount(question: Question, count: number): Question {
  return withGiven(
    question,
    (one) => isPlacementSetting(one) && one.name !== 'site-latency',
    `sites ${count}`,
  );
}

export function withSiteLatency(question: Question, roundTripMs: number): Question {
  return withGiven(question, ({ name }) => name === 'site-latency', `site-latency ${roundTripMs}`);
}

/** @param site 1-based site number */
export function withNodeInSite(question: Question, name: string, site: number): Question {
  return withGiven(
    question,
    ({ text }) => text.startsWith(`${name} in site `),
    `${name} in site ${site}`,
  );
}

/** Returns the node names in each site, and the round-trip time between sites in ms. */
export function sitesOf(question: Question): {
  readonly names: readonly (readonly string[])[];
  readonly roundTripMs: number;
} {
  const setup = deployedBy(question);
  const names = nodesBySite(setup).map((nodes) =>
    nodes.map((node) => nameAt(setup.processes, node, '')),
  );
  return { names, roundTripMs: (setup.network.sites?.latencyUs ?? 0) / 500 };
}

/** Whether the shared settings or any choice have this setting. */
export function setsSetting({ settings, choices }: Question, name: string): boolean {
  return [settings, ...choices].some((text) => findSetting(splitSettings(text), name));
}
