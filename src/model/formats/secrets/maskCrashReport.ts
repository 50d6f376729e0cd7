import type { CrashReport } from '../../protocol/CrashReport.ts';
import { findPasswords, passwordHider } from './KnownPasswords.ts';
import { Placeholders } from './Placeholders.ts';

/** Removes the passwords from a report that the user is asked to post in public. */
export function maskCrashReport(crash: CrashReport): CrashReport {
  const { claim, stack, ...run } = crash;
  const passwords = findPasswords(run);
  const hide = passwordHider(passwords);
  return { claim: hide(claim), stack: hide(stack), ...new Placeholders(passwords).inData(run) };
}
