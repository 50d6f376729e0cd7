/** Gives findings their IDs and places, and decides which of them the user has accepted. */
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
  const { code, severity = 'warning', file = site.file, line = site.line } = fact;
  const finding = findingOf(code, severity, { ...site, file, line }, { kind: 'fact', fact });
  return { ...finding, subject: fact.subject ?? site.deployment };
}

/** Returns the kind of a finding and its subject, such as `no-failover/cache`. */
export function idOf({ code, subject }: TwinFinding): string {
  const kind = code.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
  return subject === null ? kind : `${kind}/${subject.replaceAll(/[\s,]+/g, '-')}`;
}

/** Whether a finding says that a part of the input was not understood or had to be guessed. */
export function isUnknown({ code }: TwinFinding): boolean {
  return /^unknown[A-Z]/.test(code);
}

/** An ID that the user has accepted. A comment accepts only the findings of its own file's deployments. */
export interface Acceptance {
  readonly id: string;
  readonly file?: string;
}

const COMMENT = /#\s*slotscope[\s:-]+ignore[\s:]+([^\s,]+(?:\s*,\s*[^\s,]+)*)/g;

export function acceptancesIn(file: string, text: string): readonly Acceptance[] {
  return [...text.matchAll(COMMENT)].flatMap(([, ids = '']) =>
    ids.split(/\s*,\s*/).map((id) => ({ id, file })),
  );
}

/** An ID also accepts the findings whose IDs continue it after a slash. @param files the files of the finding's deployment */
export function accepts(
  { id, file }: Acceptance,
  finding: TwinFinding,
  files: readonly string[],
): boolean {
  const isHere = file === undefined || file === finding.file || files.includes(file);
  return isHere && `${idOf(finding)}/`.startsWith(`${id}/`);
}
