/** Encodes a test as the URL fragment `test.<base64url of JSON>.<link of its two deployments>`. */
import { fromBase64Url, toBase64Url } from '../../model/base/base64.ts';
import { damaged, parseJson } from '../../model/formats/runs/link.ts';
import { readPairLink, writePairLink } from '../../model/formats/runs/pairLink.ts';
import { Checker } from '../../model/formats/validation/Checker.ts';
import type { TestedRun } from '../../model/protocol/FileCheck.ts';
import type { RequestError } from '../../model/protocol/messages.ts';
import { openDialog, setDialogLink } from '../store/layout.ts';
import { tableOf, tryChange } from '../store/test/table.ts';
import { showTest, testStore, twinOf, type Test } from '../store/test/test.ts';
import type { PairedRun } from '../../model/protocol/RunPair.ts';
import { containsSecret } from '../../model/formats/containsSecret.ts';
import { withPlaceholders } from '../../model/formats/secrets/withPlaceholders.ts';
import { withoutPasswords } from '../../model/formats/secrets/withoutPasswords.ts';
import type { Workspace } from '../store/session/session.ts';

/** The address of a test that has no link. It tests the open run. */
export const TEST_ADDRESS = 'test';
const NAME_CHARS_MAX = 200;
const FAILURES_MAX = 100;

/** The tests of this tab by their links, so that Back and Forward keep their files and results. */
const known = new Map<string, Test>();

/** @returns null if the test has no table, is too long for a link, or would reveal a password */
export function linkOfTest(test: Test): string | null {
  const [base, other] = test.columns;
  if (base === undefined || twinOf(test)?.isShareable === false) return null;
  const pair = [sharedPartOf(base.run), sharedPartOf((other ?? base).run)] as const;
  const runs = writePairLink({ pair, offsetUs: base.run.atUs });
  const fields = {
    name: test.name.slice(0, NAME_CHARS_MAX),
    label: other?.label.slice(0, NAME_CHARS_MAX) ?? '',
    failures: test.failures.map(({ id }) => id),
    broken: test.columns.map(({ run }) => run.isBroken === true),
    ...(other?.isTestedFix && { isTestedFix: true }),
  };
  const data = toBase64Url(new TextEncoder().encode(JSON.stringify(fields)));
  const link = runs && `${TEST_ADDRESS}.${data}.${runs}`;
  if (link !== null) known.set(link, test);
  return link;
}

/** Returns what a test's link can reveal. The link has placeholders for the passwords. */
export function contentsOfTestLink({ name, columns }: Test): unknown {
  return [name, columns.map(({ label, run }) => [label, sharedPartOf(run)])];
}

function sharedPartOf({ setup, inputs }: TestedRun): PairedRun {
  const run = { setup, inputs };
  // The placeholders of a setup alone need not have the lengths of its passwords, and so reveal less.
  return containsSecret(inputs)
    ? withPlaceholders(run).data
    : { setup: withoutPasswords(setup), inputs };
}

/** @returns false if the link is damaged or from a later version; the error is stored for display */
export function openTestLink(workspace: Workspace, link: string): boolean {
  const test = known.get(link);
  if (test !== undefined) showTest(workspace, test);
  const linkError =
    test !== undefined || !link.includes('.') ? null : showLinkedTest(workspace, link);
  workspace.session.setState({ linkError });
  if (linkError !== null) return false;
  openDialog('test');
  const shown = testStore.getState().test;
  if (shown !== null && link.includes('.'))
    setDialogLink('test', linkOfTest(shown) ?? TEST_ADDRESS, contentsOfTestLink(shown));
  return true;
}

function showLinkedTest(workspace: Workspace, link: string): RequestError | null {
  const [, data = '', ...rest] = link.split('.');
  const runs = readPairLink(rest.join('.'));
  if (!runs.ok) return runs.error;
  const check = new Checker();
  const json = new TextDecoder().decode(fromBase64Url(data) ?? undefined);
  const given = check.record(parseJson(json), 'link');
  const name = check.text(given['name'], 'name', NAME_CHARS_MAX);
  const label = check.text(given['label'], 'label', NAME_CHARS_MAX);
  const ids = check.list(given['failures'], 'failures', 0, FAILURES_MAX);
  const broken = check.list(given['broken'], 'broken', 1, 2);
  if (check.error !== null) return damaged('its list of failures cannot be read');
  const { pair, offsetUs } = runs.value;
  const runAt = (at: 0 | 1): TestedRun => ({
    ...pair[at],
    atUs: Math.max(0, offsetUs),
    isBroken: broken[at] === true,
  });
  const test: Test = {
    name,
    checked: runAt(0),
    ...tableOf(runAt(0), ids),
  };
  if (label !== '') tryChange(test, label, runAt(1), given['isTestedFix'] === true);
  showTest(workspace, test);
  return null;
}
