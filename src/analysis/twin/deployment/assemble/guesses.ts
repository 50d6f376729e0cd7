/**
 * A guess is a substitution that decides what the sources mean: which server an address leads to, or which files run
 * together. A finding that depends on one names it, and is never an error.
 */
import type { Fact, GuessCondition } from '../../texts/TextReading.ts';

interface GuessRule {
  /** The codes of the problems in the files that hold only if the guess is right. */
  readonly stated: RegExp;
  /** The same for the results of simulations. */
  readonly simulated: RegExp;
  /** Whether another reading is equally plausible. The guess is then a finding that asks which one is right. */
  readonly isOpen: boolean;
}

const ANY = /./;
/** These problems compare a member with its master or its peers. */
const RELATED =
  /^(?:ownReplica|monitors\w+|tlsMismatch|noMasterUser|(?:noMaster|wrongMaster|replica|sentinel|rejects)Password|sentinel(?:Names|Channel|SameId)|versionSyncFails|fewerDatabases|clusterTooSmall)$/;
const OF_ONE_MACHINE = /^(?:oneMachine|sharedVolume|unknownSharedConf)$/;

const RULES: Readonly<Record<string, GuessRule>> = {
  assumeMachineAddress: { stated: RELATED, simulated: RELATED, isOpen: false },
  unknownHost: {
    stated: new RegExp(`${RELATED.source}|^(?:otherNetwork|wrongPort)$`),
    simulated: RELATED,
    isOpen: false,
  },
  assumeOneCluster: { stated: RELATED, simulated: RELATED, isOpen: false },
  assumeSameDockerHost: { stated: OF_ONE_MACHINE, simulated: OF_ONE_MACHINE, isOpen: false },
  unknownMachine: { stated: RELATED, simulated: ANY, isOpen: true },
  unknownCluster: { stated: RELATED, simulated: ANY, isOpen: true },
  unknownOverride: { stated: ANY, simulated: ANY, isOpen: true },
};

type Judged = Pick<Fact, 'code' | 'condition'> & { readonly severity?: Fact['severity'] };

function isGuess({ code }: Pick<Fact, 'code'>): boolean {
  return Object.hasOwn(RULES, code);
}

/** @param facts the problems and assumptions of one deployment, among which are its guesses */
export function underGuesses<Found extends Judged>(
  findings: readonly Found[],
  facts: readonly Fact[],
  origin: 'stated' | 'simulated',
): readonly Found[] {
  const guesses = facts.filter(isGuess).toSorted((a, b) => Number(isOpen(b)) - Number(isOpen(a)));
  // The twin of files with a likely error shows the consequences of that error.
  const inherited =
    origin === 'simulated' ? facts.find(({ condition }) => condition?.isLikelyError) : undefined;
  return findings.map((found) => {
    const { code, severity, condition } = found;
    if (severity === undefined || condition !== undefined || isGuess(found)) return found;
    const isDecided =
      severity === 'error' || !code.startsWith('unknown') || OF_ONE_MACHINE.test(code);
    const guess =
      guesses.find((one) => RULES[one.code]?.[origin].test(code)) ?? inherited?.condition?.guess;
    if (guess === undefined || !isDecided) return found;
    return { ...found, severity: 'warning', condition: conditionOf(guess, severity) };
  });
}

/** @param severity the severity that the finding has if the guess is right */
export function conditionOf(guess: Fact, severity: Fact['severity']): GuessCondition {
  return { guess, isLikelyError: severity === 'error' && !isOpen(guess) };
}

function isOpen({ code }: Fact): boolean {
  return RULES[code]?.isOpen === true;
}
