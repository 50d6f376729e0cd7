import { lineRanges } from '../../../../analysis/twin/texts/parts/lineRanges.ts';
import { testFiles } from '../../../files/testedFiles.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import type { FileFinding } from '../../../../model/protocol/FileCheck.ts';
import { copyText } from '../../../store/clipboard.ts';
import { tryFix } from '../../../store/test/table.ts';
import { checkOf, findingsOf, twinOf, type Test } from '../../../store/test/test.ts';
import { Advice, Finding, LinkButton } from './Finding.tsx';
import { LOOKUP_NOTE } from './findingOfRow.ts';
import { headingOfFiles } from './findingsHeading.ts';
import { useWorkspace } from '../../../store/session/context.ts';
import styles from './Test.module.css';

/** No row of the table leads to the card with the substitutions. */
const SUBSTITUTIONS = -1;

/** The findings of `slotscope check` about the user's files, with its assumptions and notes. */
export function FileFindings({ test }: { readonly test: Test }) {
  const t = useT();
  const check = checkOf(test);
  const findings = findingsOf(test);
  if (check === null) return null;
  const others = check.twins.length - 1;
  const { lookupNote, substitutions = [], assumptions = [] } = twinOf(test) ?? {};
  const notes = check.notes.filter((note) => note !== lookupNote);
  return (
    <section className={styles.findings} aria-busy={findings === null}>
      <h3>{headingOfFiles(t, test)}</h3>
      {others > 0 && <p>{t('test.otherDeployments', { count: others })}</p>}
      <ul>
        {findings?.map((finding, at) => (
          <FileCard key={`${finding.id} ${finding.title}`} {...{ test, finding }} number={at + 1} />
        ))}
        {substitutions.length > 0 && (
          <Finding
            number={SUBSTITUTIONS}
            severity="note"
            title={t('test.substitutions')}
            texts={[]}
          >
            {substitutions.map((sentence) => (
              <p key={sentence}>{sentence}</p>
            ))}
          </Finding>
        )}
        {lookupNote !== undefined && (
          <Finding number={LOOKUP_NOTE} severity="note" title={t('test.lookupNote')} texts={[]}>
            <p>{lookupNote}</p>
          </Finding>
        )}
      </ul>
      <Sentences name="assumptions" sentences={assumptions} />
      <Sentences name="notes" sentences={notes} isOpen={others < 0} />
    </section>
  );
}

interface CardProps {
  readonly test: Test;
  readonly finding: FileFinding;
  readonly number: number;
}

function FileCard({ test, finding, number }: CardProps) {
  const workspace = useWorkspace();
  const t = useT();
  const { id, severity, title, detail, fix, diff, fixed } = finding;
  const files = test.source?.files;
  // A line with a password is masked, except for what the fix adds to it.
  const changes = diff
    .split('\n')
    .filter((text) => /^(?:@@|[+-](?!\+\+ |-- |\s*…$))/.test(text))
    .map((text) => text.replace(/^@@ -(\d+).*/, (_, at: string) => t('test.line', { line: at })));
  return (
    <Finding
      number={number}
      severity={severity}
      title={title}
      texts={[detail]}
      advice={diff === '' ? fix : ''}
    >
      <small>{[describePlace(t, finding), id].filter(Boolean).join(' · ')}</small>
      {diff !== '' && (
        <>
          <pre>
            {changes.map((text, at) => (
              <code key={`${at} ${text}`} data-sign={text.charAt(0)}>
                {text}
              </code>
            ))}
          </pre>
          <Advice text={fix} />
        </>
      )}
      {fixed && test.columns.length > 0 && (
        <LinkButton onClick={() => tryFix(test, t('test.fixOf', { number }), finding)}>
          {t('test.tryFix')}
        </LinkButton>
      )}
      {files && id.startsWith('unknown-image/') && (
        <LinkButton onClick={() => void testFiles(workspace, files.given, [...files.accepted, id])}>
          {t('test.acceptImage')}
        </LinkButton>
      )}
      {diff !== '' && (
        <LinkButton onClick={() => void copyText(`${diff}\n`)}>{t('test.copy')}</LinkButton>
      )}
    </Finding>
  );
}

function describePlace(t: T, { file, line, otherLines }: FileFinding): string {
  if (file === '' || line === null) return file;
  if (otherLines.length === 0) return t('test.place', { file, line });
  return t('test.placeLines', { file, lines: lineRanges([line, ...otherLines]).join(', ') });
}

interface SentencesProps {
  readonly name: 'assumptions' | 'notes';
  readonly sentences: readonly string[];
  readonly isOpen?: boolean;
}

function Sentences({ name, sentences, isOpen }: SentencesProps) {
  const t = useT();
  if (sentences.length === 0) return null;
  return (
    <details open={isOpen}>
      <summary>{t(`test.${name}`, { count: sentences.length })}</summary>
      {sentences.map((sentence) => (
        <p key={sentence}>{sentence}</p>
      ))}
    </details>
  );
}
