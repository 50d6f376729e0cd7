/** Gives findings their IDs and places, and decides which of them the user has accepted. */
import type { Fact } from '../../twin/texts/TextReading.ts';
import type { T } from '../../i18n/translate.ts';
import { describeAdvice, describeDetail, describeFact } from '../../sentences/texts/textWords.ts';
import type { Finding } from './CheckReport.ts';

export type Site = Pick<Finding, 'deployment' | 'file' | 'line'>;
export type Words = Pick<Finding, 'severity' | 'title'> &
  Partial<Pick<Finding, 'detail' | 'fix' | 'diff'>>;

/** @param code the kind of finding, in camel case */
export function findingOf(code: string, subject: string | null, site: Site, words: Words): Finding {
  const rule = code.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
  const id = subject === null ? rule : `${rule}/${subject.replaceAll(/[\s,]+/g, '-')}`;
  const { severity, title, detail = '', fix = '', diff = '' } = words;
  return {
    id,
    severity,
    title,
    detail,
    fix,
    diff,
    deployment: site.deployment,
    file: site.file,
    line: site.line,
  };
}

export function findingOfFact(fact: Fact, site: Site, t: T): Finding {
  const {
    code,
    subject = site.deployment,
    severity = 'warning',
    file = site.file,
    line = site.line,
  } = fact;
  const words = {
    severity,
    title: describeFact(t, fact),
    detail: describeDetail(t, fact) ?? '',
    fix: describeAdvice(t, fact) ?? '',
  };
  return findingOf(code, subject, { ...site, file, line }, words);
}

export function ruleOf({ id }: Finding): string {
  return id.split('/')[0] ?? id;
}

/** Whether a finding says that a part of the input was not understood or had to be guessed. */
export function isUnknown({ id }: Finding): boolean {
  return id.startsWith('unknown-');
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
  finding: Finding,
  files: readonly string[],
): boolean {
  const isHere = file === undefined || file === finding.file || files.includes(file);
  return isHere && `${finding.id}/`.startsWith(`${id}/`);
}
