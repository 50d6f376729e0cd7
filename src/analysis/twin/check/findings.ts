/** Gives findings their IDs and places, and matches them with the IDs that the user accepts. */
import type { Fact } from '../texts/TextReading.ts';
import type { Evidence, FindingSite, Severity, TwinFinding } from './TwinFinding.ts';

/** Returns a finding whose subject is its deployment. */
export function findingOf(
  code: string,
  severity: Severity,
  { deployment, file, line }: FindingSite,
  evidence: Evidence,
): TwinFinding {
  return { code, subject: deployment, severity, deployment, file, line, evidence };
}

export function findingOfFact(fact: Fact, site: FindingSite): TwinFinding {
  const { code, severity = 'warning', file = site.file, line = site.line, condition } = fact;
  const finding = findingOf(code, severity, { ...site, file, line }, { kind: 'fact', fact });
  return { ...finding, subject: fact.subject ?? site.deployment, ...(condition && { condition }) };
}

/** Returns the kind of a finding and its subject, such as `no-failover/cache`. */
export function idOf({ code, subject }: TwinFinding): string {
  const kind = kindOf(code);
  return subject === null ? kind : `${kind}/${subject.replaceAll(/[\s,]+/g, '-')}`;
}

/** Returns the part of an ID that precedes the subject. */
export function kindOf(code: string): string {
  return code.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

/** Outside a deployment, these codes concern a container whose command may start a server or a Sentinel. */
export const UNREAD_CONTAINER: readonly string[] = [
  'scriptSyntax',
  'unknownCommand',
  'unknownScript',
  'unknownWrapper',
  'unknownServer',
  'unknownLoop',
  'unknownSteps',
  'unknownDepth',
];

/** Whether a finding says that a part of the input was not understood or had to be guessed. */
export function isUnknown({ code }: TwinFinding): boolean {
  return /^unknown[A-Z]/.test(code);
}

/** An ID also accepts the findings whose IDs continue it after a slash. */
export function isAcceptedBy(id: string, finding: TwinFinding): boolean {
  return `${idOf(finding)}/`.startsWith(`${id}/`);
}
