/** A vitest reporter that names each failed test at once. The dot reporter does so only when the whole run has ended. */
import { relative } from 'node:path';

const MESSAGE_CHARS_MAX = 300;

export default class FailureReporter {
  /** @param {import('vitest/node').TestCase} test */
  onTestCaseResult(test) {
    const result = test.result();
    if (result.state !== 'failed') return;
    const message = (result.errors[0]?.message ?? '').slice(0, MESSAGE_CHARS_MAX);
    console.log(`\n× ${relative('.', test.module.moduleId)} › ${test.fullName}\n  ${message}`);
  }
}
