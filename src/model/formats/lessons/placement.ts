/** The deployment that a design describes, and the sites in which it places the nodes. */
import type { RunSetup } from '../../protocol/RunSetup.ts';
import { readSettings } from '../settings/readSettings.ts';
import type { Design, DesignChallenge } from './Challenge.ts';
import type { Lesson } from './Lesson.ts';
import { setupOf } from './setupOf.ts';

const SITE = /\bsite[ -]?(\d+)\b/gi;
const COMMAND = />/;
const HEAL = /\bheal\b/i;

/** Writes a design as settings. The moves come last, so they override every other placement. */
export function settingsOf(
  { decisions }: DesignChallenge,
  { options, moved = {} }: Design,
): string {
  return [
    ...decisions.map((one, at) => one.options[options[at] ?? 0]),
    ...Object.entries(moved).map(([name, site]) => `${name} in site ${site + 1}`),
  ].join('; ');
}

/** @throws InputError if the settings contradict each other */
export function deploymentOf(lesson: Lesson, challenge: DesignChallenge, design: Design): RunSetup {
  return readSettings(setupOf(lesson), challenge.settings ?? '', settingsOf(challenge, design))
    .setup;
}

/** Returns the site of each node, counted from 0. */
export function sitesOfNodes({ processes, network }: RunSetup): readonly number[] {
  return processes.map(({ host }) => network.sites?.ofHost[host] ?? 0);
}

/**
 * Adapts a goal's faults to a placement that leaves sites empty, because the fault parser accepts
 * only sites that have nodes. A fault of an empty site has no effect, so it is left out.
 */
export function faultsForPlacement(faults: readonly string[], setup: RunSetup): readonly string[] {
  const used = new Set(sitesOfNodes(setup).map((site) => site + 1));
  const isEmpty = (site: string | undefined): boolean => !used.has(Number(site));
  const kept = faults.flatMap((line) => {
    if (COMMAND.test(line)) return line;
    // An empty site in a list, such as `site 1, site 2`, must not spare the rest of the list.
    const listed = line
      .replaceAll(/(?:,? and |, ?)site[ -]?(\d+)\b/gi, (all, site) => (isEmpty(site) ? '' : all))
      .replaceAll(/\bsite[ -]?(\d+)(?:,? and |, ?)/gi, (all, site) => (isEmpty(site) ? '' : all));
    if (listed.matchAll(SITE).some(([, site]) => isEmpty(site))) return [];
    // A deployment whose nodes are all in the first site has no sites at all.
    if (setup.network.sites !== undefined) return listed;
    return listed.replace(/\blose (?=site)/i, 'power off ').replaceAll(SITE, 'all');
  });
  return kept.length < faults.length && kept.every((line) => HEAL.test(line)) ? [] : kept;
}
