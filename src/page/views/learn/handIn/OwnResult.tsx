import { useEffect, useState } from 'react';
import { resultRule } from '../../../store/maskingRules.ts';
import { PasswordChoice } from '../../shared/passwords/PasswordChoice.tsx';
import { usePasswords } from '../../shared/passwords/usePasswords.ts';
import { download } from '../../../files/download.ts';
import { writeResult } from '../../../../model/formats/homework/resultText.ts';
import type { StudentResult } from '../../../../model/formats/homework/StudentResult.ts';
import { useT } from '../../shared/language/useT.ts';
import { copyText } from '../../../store/clipboard.ts';
import { ownResult, type ResultScope } from '../../../store/homework/ownWork.ts';
import { useWorkRevision } from '../../../store/work/workStatus.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './HandIn.module.css';
import { takeFocus } from './StudentName.tsx';

interface OwnResultProps {
  /** The result is collected only when the work changes, so another scope needs another key. */
  readonly scope: ResultScope;
  readonly takesFocus: boolean;
}

/** Shows the text of the student's result, with buttons that copy and download it. */
export function OwnResult({ scope, takesFocus }: OwnResultProps) {
  const t = useT();
  const result = useResult(scope);
  const [rule] = useState(() => resultRule(scope.exercises.map(({ lesson }) => lesson)));
  const passwords = usePasswords(result, rule);
  const text = useResultText(passwords.shared);
  const solved = result.works.flatMap((work) => (work.claimsSolved ? work.exercise : []));
  const hasOpenLesson = scope.exercises.some(
    ({ lesson }) => !lesson.challenge && !solved.includes(lesson.name),
  );
  return (
    <div className={styles.stack}>
      <p>{t('handIn.contents', { solved: solved.length, of: scope.exercises.length })}</p>
      {hasOpenLesson && <p className={styles.quiet}>{t('handIn.unfinished')}</p>}
      <PasswordChoice passwords={passwords} />
      <div className={styles.buttons}>
        <Button
          look={takesFocus ? 'strong' : 'plain'}
          {...(takesFocus && { ref: takeFocus, 'data-autofocus': true })}
          onClick={() => text && void copyText(text)}
        >
          {t('handIn.copy')}
        </Button>
        <Button onClick={() => text && save(text, result)}>{t('handIn.download')}</Button>
      </div>
      <textarea
        className={styles.text}
        readOnly
        rows={5}
        value={text}
        aria-label={t('handIn.text')}
        onFocus={(event) => event.target.select()}
      />
    </div>
  );
}

function useResult(scope: ResultScope): StudentResult {
  const revision = useWorkRevision();
  const collect = () => ({ revision, result: ownResult(scope) });
  const [collected, setCollected] = useState(collect);
  if (collected.revision !== revision) setCollected(collect());
  return collected.result;
}

/** The text is prepared in advance, because Safari allows copying only during the click. */
function useResultText(result: StudentResult | null): string {
  const [made, setMade] = useState<{ readonly result: StudentResult; readonly text: string }>();
  useEffect(() => {
    if (result === null) return;
    let isStale = false;
    void writeResult(result).then((text) => isStale || setMade({ result, text }));
    return () => {
      isStale = true;
    };
  }, [result]);
  return made?.result === result ? made.text : '';
}

function save(text: string, { name }: StudentResult): void {
  const student = name.replaceAll(/[^\p{L}\p{N}\p{M}]+/gu, '-');
  download(new Blob([`${text}\n`], { type: 'text/plain' }), `slotscope-result-${student}.txt`);
}
